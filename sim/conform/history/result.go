package history

import (
	"fmt"
	"strings"

	"highwater/core/errcode"
)

// outcome is a form of what came back, and what there is to say of it here; a wait lets time run
// until its result holds.
type outcome struct {
	form string
	got  func(p *player, args []string) (string, error)
}

// outcomes are the results that do not depend on what was done.
var outcomes = []outcome{
	{"dump {}", (*player).dump},
	{"leader {} (~{} ms)", (*player).leader},
	{"leader {} {} hw={}", (*player).read},
	{"leader {}", (*player).leader},
	{"isr [{}] (~{} ms)", (*player).isr},
	{"isr [{}]", (*player).isr},
	{"acknowledged before the kill: {}", (*player).acknowledged},
	{"{} acknowledged: {}", (*player).acknowledged},
	{"acknowledged ~{} ms after the pause", nil},
	{"coordinator: {} is {}, epoch {}", (*player).settled},
	{"{} has reached offset {} (~{} ms)", between((*player).reached)},
	{"target end offset ~{}", between((*player).targetEnd)},
	{"copied below {} (~{} ms)", (*player).copiedBelow},
	{"disk of {} begins at {} (~{} ms)", (*player).diskBegins},
	{"log begins at {} (~{} ms)", (*player).logBegins},
	{"{} copies in the store (~{} ms)", (*player).copiesInStore},
	{"MIRRORING (~{} ms)", awaitState("MIRRORING")},
	{"PAUSED (~{} ms)", awaitState("PAUSED")},
	{"STOPPED (~{} ms)", awaitState("STOPPED")},
	{"describe on {}: {}", inCluster(0, (*player).describeMirror)},
	{"{} overrides of {}: {}", inCluster(0, (*player).overrides)},
	{"{}: group {} has {}", inCluster(0, (*player).groupOffsets)},
	{"{} has {} (~{} ms)", inCluster(0, (*player).awaitTopic)},
	{"aborted", (*player).aborted},
	{"done", nil},
	{"{}: {}", (*player).awaited},
}

// results looks at what came back from a step. A step with an answer has it first.
func (p *player) results(s *Step, answer string) error {
	for i := range s.Results {
		r := &s.Results[i]
		p.line = r.Line
		got := answer
		if i > 0 || answer == "" {
			var err error
			if got, err = p.outcome(r.Text); err != nil {
				return err
			}
		}
		p.compareResult(r, got)
	}
	return nil
}

// outcome says what there is here in place of a result.
func (p *player) outcome(text string) (string, error) {
	for _, o := range outcomes {
		args, ok := Match(o.form, text)
		switch {
		case !ok:
			continue
		case o.got == nil:
			return text, nil
		}
		got, err := o.got(p, args)
		if err != nil {
			return "", p.fail("%s: %v", text, err)
		}
		return got, nil
	}
	return "", p.fail("unknown result: %s", text)
}

// waited is the topic of a wait: the first one of a kind after a step is about the first topic of
// the history, the second about the second.
func (p *player) waited(kind string) (string, error) {
	i := p.waits[kind]
	p.waits[kind]++
	if kind == "leader" && i < len(p.orphans) {
		return p.orphans[i], nil
	}
	if i == len(p.topics) && p.world().TopicIndex(state) >= 0 {
		return state, nil
	}
	if i >= len(p.topics) {
		return "", fmt.Errorf("this wait is about a topic that the history does not make")
	}
	return p.topics[i], nil
}

// leader waits for a leader.
func (p *player) leader(args []string) (string, error) {
	topic, err := p.waited("leader")
	if err != nil {
		return "", err
	}
	return p.waitFor(args, "leader {}", func() string { return p.partition(topic).Leader.String() })
}

// isr waits for a set of in-sync replicas.
func (p *player) isr(args []string) (string, error) {
	topic, err := p.waited("isr")
	if err != nil {
		return "", err
	}
	return p.waitFor(args, "isr [{}]", func() string {
		return strings.Trim(sorted(p.partition(topic).ISR), "[]")
	})
}

// waitFor lets time run until something is what args begin with, and says what it is then.
func (p *player) waitFor(args []string, form string, is func() string) (string, error) {
	err := p.until(func() bool { return is() == args[0] })
	form = strings.Replace(form, "{}", is(), 1)
	if len(args) > 1 {
		form += " (~0 ms)"
	}
	return form, err
}

// acknowledged tells which of the sends that are not waited for have come to an end.
func (p *player) acknowledged(args []string) (string, error) {
	what := "acknowledged before the kill:"
	if len(args) > 1 {
		what = args[0] + " acknowledged:"
	}
	for _, c := range p.clients {
		for _, id := range c.open {
			what += fmt.Sprintf(" %t", p.end(c, id) != nil)
		}
	}
	return what, nil
}

// awaited waits for the ends of sends that were not waited for before.
func (p *player) awaited(args []string) (string, error) {
	got := args[0] + ":"
	for _, c := range p.clients {
		ends, err := p.ends(c, c.open)
		if err != nil {
			return "", err
		}
		c.open = nil
		for i := range ends {
			if ends[i].Code != errcode.None {
				got += " " + ends[i].Code.Exception()
				continue
			}
			got += fmt.Sprintf(" offset %d", ends[i].B)
		}
	}
	if got == args[0]+":" {
		return "", fmt.Errorf("nothing is waited for")
	}
	return got, nil
}
