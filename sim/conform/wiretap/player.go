package wiretap

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/conform/history"
	grammar "highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// patience is how long something is waited for that the recording tells next.
const patience = api.Second

// player drives a simulated cluster by a recording.
type player struct {
	r      *Recording
	run    *sim.Run
	report history.Report
	// at is the line that is played, from is when the left column of its file was 0.
	at   int
	from api.Time
	// client is what the application has in its hands, proxy what stands before the brokers.
	client client
	proxy  proxy
	// firsts are the first records of all clients. A JVM takes its time for the first call of send,
	// so how much older such a record is than the next ones, and the size of a batch with them,
	// depends on chance.
	firsts []string
	// names are what the recording calls things, with what they are here.
	names names
	// last is what the last command has set off.
	last []event.Event
}

// Play plays a recording on a simulated cluster and compares what comes of it. An error says that
// it cannot be played.
func Play(r *Recording) (history.Report, error) {
	p := &player{r: r, run: sim.NewRun(), report: history.Report{Name: r.Name}}
	if isSetting(r.lines[0].text) {
		p.settings()
		return p.report, nil
	}
	c := world.Command{Verb: world.MakeCluster, Count: 3, Seed: 1, Span: api.Millisecond,
		Version: cmp.Or(version(r.Name), r.Version)}
	if err := p.do(c); err != nil {
		return p.report, err
	}
	for ; p.at < len(r.lines); p.at++ {
		if err := p.line(); err != nil {
			l := p.here()
			return p.report, &history.Error{File: l.file, Line: l.number, Text: err.Error()}
		}
	}
	p.at--
	p.nothingMore()
	return p.report, nil
}

// version is the broker's, if the name of a recording tells one: kafka-4.4.0.
func version(name string) string {
	_, v, ok := strings.Cut(name, "/kafka-")
	if !ok {
		return ""
	}
	return strings.TrimSuffix(v, ".0")
}

func (p *player) here() *line { return &p.r.lines[p.at] }

// line plays one line at its moment.
func (p *player) line() error {
	l := p.here()
	if p.at == 0 || l.file != p.r.lines[p.at-1].file {
		p.from = p.world().Now.Add(-api.Span(l.at)*api.Millisecond + api.Millisecond)
		p.names.forget("conn")
	}
	if err := p.until(p.when(p.at)); err != nil {
		return err
	}
	if err := p.letGo(); err != nil {
		return err
	}
	switch kind, _, _ := strings.Cut(l.text, " "); {
	case kind == "topic":
	case len(p.world().Topics()) == 0:
		return errors.New("there is no topic yet")
	case p.client.name == "" && slices.Contains(applied, kind):
		return errors.New("there is no client yet")
	}
	for i := range sentences {
		if args, ok := history.Match(sentences[i].form, l.text); ok {
			return sentences[i].do(p, args)
		}
	}
	return fmt.Errorf("unknown line: %s", l.text)
}

// applied begin the lines that are about a client.
var applied = []string{"send", "done", "metric", "requests", "close()"}

// when is the moment of a line of the file that is played.
func (p *player) when(i int) api.Time {
	return p.from.Add(api.Span(p.r.lines[i].at) * api.Millisecond)
}

// do carries out a command and hears what it sets off.
func (p *player) do(c world.Command) error {
	made, err := sim.Do(p.run, c)
	if err != nil {
		return fmt.Errorf("%s: %w", grammar.Format(c), err)
	}
	if len(made.Broken) > 0 {
		return fmt.Errorf("%s: the simulator breaks a rule of its own: %+v", grammar.Format(c),
			made.Broken[0])
	}
	p.last = made.Events
	for i := range made.Events {
		if err := p.hear(&made.Events[i]); err != nil {
			return err
		}
	}
	return nil
}

// until lets time run to a moment, step by step: the proxy acts on what it hears.
func (p *player) until(t api.Time) error {
	return p.waitUntil(t, func() bool { return false })
}

// wait lets time run until something is so, or until it is of no use to wait any longer.
func (p *player) wait(so func() bool) error {
	return p.waitUntil(p.world().Now.Add(patience), so)
}

func (p *player) waitUntil(limit api.Time, so func() bool) error {
	for !so() && p.world().Now < limit {
		if err := p.pass(api.Span(limit - p.world().Now)); err != nil {
			return err
		}
	}
	return nil
}

// pass lets the next thing happen, if one does in a span of time.
func (p *player) pass(most api.Span) error {
	return p.do(world.Command{Verb: world.WaitFor, Wait: world.WaitChange, Span: most})
}

func (p *player) world() *world.World { return p.run.W }

// hear takes note of what happens.
func (p *player) hear(e *event.Event) error {
	if e.Why != why.None && !slices.Contains(p.report.Reasons, e.Why) {
		p.report.Reasons = append(p.report.Reasons, e.Why)
	}
	p.client.hear(e)
	switch {
	case e.Kind == event.Disconnected:
		return p.closed(e)
	case e.Kind != event.Sent:
		return nil
	}
	m := p.world().Message(e.Msg)
	switch {
	case m != nil && m.Request.Kind == api.InitProducerID && !m.Answer:
		p.client.asks = request{conn: m.Conn, from: m.From, to: m.To}
		return nil
	case m == nil || m.Request.Kind != api.Produce:
		return nil
	case m.Answer:
		return p.answered(m)
	default:
		return p.asked(m)
	}
}

// compare compares a line with what is seen here.
func (p *player) compare(want, got string) {
	p.report.Compared++
	if want != got {
		l := p.here()
		p.report.Differ(history.Difference{File: l.file, Line: l.number, Want: want, Got: got})
	}
}

// leave counts a line that is not compared.
func (p *player) leave([]string) error {
	p.report.Left++
	return nil
}

// verdict is how an answer reads in a recording.
func verdict(code errcode.Code, offset int64) string {
	return fmt.Sprintf("%s offset=%d", code, offset)
}

// message is a command about one message on the wire.
func message(verb world.Verb, m *network.Message, span api.Span) world.Command {
	return world.Command{Verb: verb, Msg: m.ID, Span: span}
}
