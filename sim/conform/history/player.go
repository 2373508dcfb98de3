package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

// The lengths of time that steps.txt does not tell.
const (
	// settles is how long the cluster was left alone before a dump: followers have fetched, and
	// have been told the high watermark.
	settles = 1150 * api.Millisecond
	// patience is how long a result is waited for, tick how often it is looked for.
	patience = 2 * api.Minute
	tick     = 50 * api.Millisecond
)

// player drives a simulated cluster by a history.
type player struct {
	h   *History
	run *sim.Run
	// topics are those of the history, in order.
	topics []string
	// clients are its producers, each with what it did not wait for.
	clients []*client
	// late are records that another producer's overtake: they are sent after the next step.
	late []string
	// told is what happened so far.
	told told
	// clock counts the records that got the next explicit timestamp, 10 ms apart.
	clock int64
	// times are the timestamps that were chosen, in ms since the beginning.
	times []int64
	// pids are producer ids in the order in which they were met.
	pids []int64
	// position is the next offset that the slow consumer asks for.
	position int64
	// starts counts how often each broker was started.
	starts map[api.NodeID]int
	// waits counts, by kind, the waits since the last step: the second of a kind is about the
	// second topic.
	waits map[string]int
	// orphans are the topics whose leader the last step has killed.
	orphans []string

	// mirror is nil but for a history of MirrorMaker, link but for one of cluster mirroring; at is
	// the cluster that is looked at.
	mirror *mirror
	link   *link
	at     int
	report Report
	// line is the line of steps.txt that is played.
	line int
}

// state is the topic of the transaction coordinator.
const state = metadata.TransactionState

// Play plays a history on a simulated cluster and compares what comes of it with the recording. An
// error says that it cannot be played.
func Play(h *History) (Report, error) {
	p, err := begin(h)
	steps := h.inTurn()
	for i := 0; i < len(steps) && err == nil; i++ {
		err = p.step(&steps[i])
	}
	if err == nil {
		err = p.unused()
	}
	p.report.Reasons = p.told.reasons
	return p.report, err
}

// begin makes a player with the cluster on which a history was recorded.
func begin(h *History) (*player, error) {
	p := &player{h: h, run: sim.NewRun(), report: Report{Name: h.Name}}
	p.waits, p.starts = map[string]int{}, map[api.NodeID]int{}
	return p, p.setUp()
}

// step does what one step says, and looks at what came back.
func (p *player) step(s *Step) error {
	p.line = s.Line
	clear(p.waits)
	p.orphans, p.at = nil, 0
	if p.mirror != nil {
		p.mirror.rested = false
	}
	for i := range sentences {
		args, ok := Match(sentences[i].form, s.Text)
		if !ok {
			continue
		}
		late := p.late
		p.late = nil
		got, err := sentences[i].do(p, args)
		if err == nil && late != nil {
			_, err = p.begun(late)
		}
		if err != nil {
			return p.fail("%s: %v", s.Text, err)
		}
		return p.results(s, got)
	}
	return p.fail("unknown sentence: %s", s.Text)
}

func (p *player) fail(form string, args ...any) error {
	return &Error{File: StepsFile, Line: p.line, Text: fmt.Sprintf(form, args...)}
}

// command carries out one command and gathers what came of it.
func (p *player) command(c world.Command) error { return carryOut(p.run, c, &p.told) }

// told is what is kept of all that happened: the ends of sends, and each reason once.
type told struct {
	sends   []event.Event
	reasons []why.Why
	// copies are what became of segments in the object store, refused is the last setting that
	// was.
	copies  []event.Event
	refused error
	// mirrorStates are the writes to __mirror_state; mirrorRefused says that a mirror command met a
	// partition in the wrong state.
	mirrorStates  []event.Event
	mirrorRefused bool
}

func (t *told) take(events []event.Event) {
	for i := range events {
		e := &events[i]
		if e.Kind == event.SendDone {
			t.sends = append(t.sends, *e)
		}
		if e.Kind >= event.RemoteCopied && e.Kind <= event.RemoteRemoved {
			t.copies = append(t.copies, *e)
		}
		if e.Kind == event.MirrorState || e.Kind == event.MirrorEnds {
			t.mirrorStates = append(t.mirrorStates, *e)
		}
		t.mirrorRefused = t.mirrorRefused || e.Why == why.MirrorRefused
		if e.Why != why.None && !slices.Contains(t.reasons, e.Why) {
			t.reasons = append(t.reasons, e.Why)
		}
	}
}

// carryOut carries out a command to its end, and keeps what there is to tell.
func carryOut(run *sim.Run, c world.Command, t *told) error {
	made, err := sim.Do(run, c)
	if err != nil {
		return fmt.Errorf("%s: %w", line.Format(c), err)
	}
	for more := true; more; made, more = sim.Next(run) {
		t.take(made.Events)
		if made.Words != "" {
			t.refused = errors.New(made.Words)
		}
		if len(made.Broken) > 0 {
			return fmt.Errorf("%s: the simulator breaks a rule of its own: %+v", line.Format(c),
				made.Broken[0])
		}
	}
	return nil
}

// pass lets time pass.
func (p *player) pass(s api.Span) error {
	return p.command(world.Command{Verb: world.WaitFor, Wait: world.WaitTime, Span: s})
}

// until lets time pass until something is so, or until it is of no use to wait any longer.
func (p *player) until(so func() bool) error {
	for limit := p.world().Now.Add(patience); !so() && p.world().Now < limit; {
		if err := p.pass(tick); err != nil {
			return err
		}
	}
	return nil
}

func (p *player) world() *world.World { return p.run.W }

// broker reads b1.
func (p *player) broker(name string) (api.NodeID, error) {
	for _, b := range p.cluster().Brokers {
		if nameOf(b.ID) == name {
			return b.ID, nil
		}
	}
	return 0, fmt.Errorf("no broker %s", name)
}

// brokers reads a list of node ids: 1, 2.
func (p *player) brokers(list string) ([]api.NodeID, error) {
	var ids []api.NodeID
	for word := range strings.SplitSeq(list, ", ") {
		id, err := p.broker("b" + word)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// partition is what the controller knows of the one partition of a topic.
func (p *player) partition(topic string) *metadata.Partition {
	return p.cluster().Partition(p.topicIndex(topic), 0)
}

// cluster is the one that is looked at.
func (p *player) cluster() *world.Cluster { return &p.world().Clusters[p.at] }

func (p *player) topicIndex(name string) int32 { return p.cluster().Image().TopicIndex(name) }

// nameOf is what a recording calls a broker: b1 in each cluster.
func nameOf(id api.NodeID) string { return api.Broker(0, id.Local()).String() }
