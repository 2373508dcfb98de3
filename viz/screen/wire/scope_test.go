package wire

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// describe tells the main producer, all producers, their partitions and the other partitions.
func describe(s Scope) string {
	var names []string
	for _, id := range append([]api.NodeID{s.Main}, s.Producers...) {
		names = append(names, cluster.Producer(s.End, id).Client.Name)
	}
	topics := func(list []api.TP) (names []string) {
		for _, tp := range list {
			names = append(names, cluster.TopicName(s.End, tp.Topic))
		}
		return names
	}
	return fmt.Sprint(names[:1], names[1:], topics(s.Partitions), topics(s.Others))
}

func TestAScenesScopeIsWhoSendsItsSubject(t *testing.T) {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	do := func(commands string) (step int) {
		for command := range strings.SplitSeq(commands, "; ") {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
		return p.Timeline().Len()
	}
	ready := do("cluster; topic news; topic orders; topic bills; " +
		"producer idle; producer shop; producer bank")
	first := do("send shop orders records=(alice=1); wait 1s")
	last := do("send bank bills records=(bob=2); wait 1s")
	overview := view.NewOverview(p.Timeline().Walk(), view.NewCache())
	alice := &subject.Subject{Keys: []subject.Key{{Name: "alice"}}}
	for _, c := range []struct {
		name     string
		from, to int
		subject  *subject.Subject
		cast     subject.Cast
		want     string
	}{
		{"every record", 0, last, nil, subject.Cast{}, "[shop] [shop bank] [orders bills] []"},
		{"up to the stop", 0, first, nil, subject.Cast{}, "[shop] [shop] [orders] []"},
		{"since the scene began", first, last, nil, subject.Cast{}, "[bank] [bank] [bills] []"},
		{"one key", 0, last, alice, subject.Cast{}, "[shop] [shop] [orders] [bills]"},
		{"a key of an earlier scene keeps its log", last, last, alice, subject.Cast{},
			"[shop] [] [orders] []"},
		{"a named producer", 0, last, &subject.Subject{Clients: []string{"idle"}}, subject.Cast{},
			"[idle] [idle] [] [orders bills]"},
		{"only the cast", 0, last, nil,
			subject.Cast{Clients: subject.Names{"bank"}, Topics: subject.Names{"news"}},
			"[bank] [bank] [] [news]"},
		{"before any send, the first topic", 0, ready, nil, subject.Cast{}, "[shop] [] [] [news]"},
	} {
		cue := view.Cue{To: c.to, End: p.Timeline().World(c.to), Subject: c.subject,
			Place: view.Selection{Topic: -1}, Scene: subject.Scene{From: c.from, Cast: c.cast}}
		s := ScopeOf(&view.Input{Overview: overview, Cue: cue})
		assert.Equal(t, c.want, describe(s), c.name)
		assert.Equal(t, c.name != "every record", s.FitsDiagram(), c.name)
	}
}

func TestADiagramHasTwoPartitionsUnlessAStopAsksForIt(t *testing.T) {
	assert.True(t, Scope{Partitions: make([]api.TP, 2)}.FitsDiagram())
	assert.False(t, Scope{Partitions: make([]api.TP, 3)}.FitsDiagram())
	assert.True(t, Scope{Partitions: make([]api.TP, 3), asksForDiagram: true}.FitsDiagram())
}
