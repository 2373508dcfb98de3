package lesson

import (
	"maps"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/trace"
	"highwater/text/sorting"
)

// Limits of a rehearsal, which runs while its user waits for an error or a note.
const (
	rehearsalWorkMax   = workMax / 4
	rehearsalPulsesMax = 50  // calls from trace.Player.While
	attemptsMax        = 150 // for one mistake
	guessingWork       = 4   // for each byte of a refused command
	commandWork        = 100 // for each command of a script, besides its simulation
)

// scripted is a command of a rehearsal, with the line that it has come from or replaces.
type scripted struct {
	line int
	text string
	// isProposed says that the author has not typed it, so not even Kafka may reject it.
	isProposed bool
}

// script is the commands of a history, with the proposals that have been taken so far.
type script []scripted

func (l *Lesson) script() (s script) {
	for _, b := range l.Blocks[1:] {
		s = append(s, scripted{line: b.At, text: b.Text})
	}
	return s
}

func (s script) texts() (texts []string) {
	for _, command := range s {
		texts = append(texts, command.text)
	}
	return texts
}

// of returns the commands that stand for a line.
func (s script) of(line int) script {
	return slices.DeleteFunc(slices.Clone(s), func(c scripted) bool { return c.line != line })
}

// needsTopicOf reports whether a command makes a topic that a later one uses.
func (s script) needsTopicOf(i int) bool {
	made := strings.Fields(s[i].text)
	if made[0] != "topic" {
		return false
	}
	for _, later := range s[i+1:] {
		if words := strings.Fields(later.text); slices.Contains(words, made[1]) {
			return words[0] != "topic"
		}
	}
	return false
}

func (s script) without(line int) script {
	return slices.DeleteFunc(slices.Clone(s), func(c scripted) bool { return c.line == line })
}

func (s script) with(changes []proofread.Change) script {
	for _, change := range slices.Backward(changes) {
		var others script
		for _, text := range change.Commands {
			other := s[change.At]
			other.text, other.isProposed = text, other.isProposed || text != other.text
			others = append(others, other)
		}
		s = slices.Concat(s[:change.At], others, s[change.At+1:])
	}
	return s
}

// withOffer puts commands in the place of a line that is still as it was typed.
func (s script) withOffer(line int, offer []string) script {
	at := slices.IndexFunc(s, func(c scripted) bool { return c.line == line })
	return s.with([]proofread.Change{{At: at, Commands: offer}})
}

// rehearsal plays variations of a history. It goes on from the last command that one shares with
// the one before, so most attempts play a single command.
type rehearsal struct {
	start  checkpoint
	played []checkpoint
	work   int64
	pulses int
}

// checkpoint is a runner after a command. Its player has moved on, so it keeps the timeline.
type checkpoint struct {
	command  string
	runner   runner
	timeline *trace.Timeline
}

func newRehearsal(l *Lesson) *rehearsal {
	own := *l // taking a command again may change it
	r := newRunner(Run{Lesson: &own}, trace.Journal{Lesson: l.ID})
	r.isRehearsal = true
	return &rehearsal{start: checkpoint{runner: r, timeline: r.player.Timeline()}}
}

func (p *rehearsal) isSpent() bool {
	return p.work > rehearsalWorkMax || p.pulses > rehearsalPulsesMax
}

// firstMistake plays a script up to and including a line. It is nil if all is accepted, or if the
// rehearsal is spent.
func (p *rehearsal) firstMistake(s script, lastLine int) *proofread.Mistake {
	shared, from := 0, p.start
	for shared < min(len(s), len(p.played)) && p.played[shared].command == s[shared].text {
		shared, from = shared+1, p.played[shared]
	}
	p.played = p.played[:shared]
	r := from.runner
	r.player = trace.NewPlayer(from.timeline, from.timeline.Len())
	for i := shared; i < len(s) && s[i].line <= lastLine && !p.isSpent(); i++ {
		r.refusedTopics = maps.Clone(r.refusedTopics)
		before := r.player.Len()
		at, err := p.play(&r, &Block{At: i, Text: s[i].text})
		if err == nil && s[i].isProposed {
			err = r.guessedTopic(r.player.Last(before), s[i].line)
		}
		isRefused := err == nil && r.refusal != nil && r.refusal.Line == i
		if isRefused && (s[i].isProposed || s.needsTopicOf(i)) {
			err = r.refusal.Err
		}
		if err != nil {
			return &proofread.Mistake{Commands: s.texts(), At: at, Err: err,
				World: r.player.World()}
		}
		p.played = append(p.played,
			checkpoint{command: s[i].text, runner: r, timeline: r.player.Timeline()})
	}
	return nil
}

// guessedTopic is an error if a proposal's client has created a topic that the typed line does not
// name. A guess must not rest on that, or any name would do.
func (r *runner) guessedTopic(steps []event.Step, at int) error {
	if len(steps) == 0 {
		return nil
	}
	for _, e := range steps[0].Events {
		if e.Why != why.TopicAutoCreated {
			continue
		}
		name := r.player.World().Topics()[e.Topic].Name
		if !slices.Contains(strings.Fields(r.Lesson.typed[at-1]), name) {
			return &line.Error{Key: line.ErrNoTopic, Got: name,
				Hint: proofread.SimilarTopic(r.player.World().Of(e.Node), name)}
		}
	}
	return nil
}

// playsToEnd is false for a script with a mistake, and once the rehearsal is spent.
func (p *rehearsal) playsToEnd(s script) bool {
	p.work += commandWork * int64(len(s))
	return p.firstMistake(s, s[len(s)-1].line) == nil && !p.isSpent()
}

// play checks and plays one command. With an error, it returns the At of the block to blame.
func (p *rehearsal) play(r *runner, b *Block) (at int, err error) {
	if strings.HasPrefix(b.Text, "#") {
		return b.At, nil
	}
	b.Verb, _, _ = strings.Cut(b.Text, " ")
	err = r.Lesson.take(b, 1)
	if err != nil {
		return b.At, err
	}
	others := p.work - r.cost()
	goOn := func(api.Time) bool {
		p.work, p.pulses = others+r.cost(), p.pulses+1
		return !p.isSpent()
	}
	r.player.While(goOn, func() { _, err = r.block(b) })
	p.work = others + r.cost()
	return r.blame(b, err)
}

// attempt is a script that some proposals have led to.
type attempt struct {
	script script
	text   proofread.Text
	cost   int
}

// mend searches for the cheapest proposals with which a script plays up to and including a line.
func (p *rehearsal) mend(s script, lastLine int) (found attempt, ok bool) {
	open, seen := []attempt{{script: s}}, map[string]bool{}
	for tried := 0; len(open) > 0 && tried < attemptsMax && !p.isSpent(); tried++ {
		sorting.Stable(open, func(a, b attempt) int { return a.cost - b.cost })
		next := open[0]
		open = open[1:]
		mistake := p.firstMistake(next.script, lastLine)
		if mistake == nil {
			return next, !p.isSpent()
		}
		p.work += guessingWork*int64(len(next.script[mistake.At].text)) + 2*int64(len(s))
		for _, proposal := range proofread.Proposals(*mistake) {
			changed := next.script.with(proposal.Changes)
			if key := strings.Join(changed.texts(), "\n"); !seen[key] {
				seen[key] = true
				open = append(open, attempt{script: changed, text: next.text.And(proposal.Text),
					cost: next.cost + proposal.Cost})
			}
		}
	}
	return attempt{}, false
}
