package stepper

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/conversation"
	"highwater/viz/parts/stepview"
	"highwater/viz/view"
)

func writerOf(s *Stepper) writer {
	return writer{Stepper: s, in: inputOf(s), nodes: map[api.NodeID]stepview.Node{}}
}

const twoClusters = "cluster brokers=2; cluster; topic orders replicas=2; producer shop; " +
	"produce shop orders count=1"

func TestATestLightsItsGauges(t *testing.T) {
	s, world := stepsOf(t, oneWrite), stepsOf(t, twoClusters).RestingAt(99).State().World
	const isr, epochs = "b1/part:isr; b1; b2", "b1/part:site-epochs; b2/part:site-epochs"
	for _, row := range []struct {
		rule, want string
		test       decision.Rule
		turn       conversation.Turn
	}{
		{rule: "A turn without a test lights none."},
		{rule: "A gauge is that of the node that decides.", test: decision.RetentionMS,
			want: "b1/part:retention"},
		{rule: "In a wait, that is the node that keeps the record.", test: decision.RetentionMS,
			turn: conversation.Turn{Stay: &conversation.Turn{From: 2}}, want: "b2/part:retention"},
		{rule: "A lookup lights the index.", want: "b1/part:.index; sought",
			turn: conversation.Turn{Name: conversation.LookupIndex}},
		{rule: "A commit goes to the screen.", turn: conversation.Turn{Name: conversation.Commit},
			want: "commit"},
		{rule: "A timeout lights the wait.", turn: conversation.Turn{Name: conversation.Timeout},
			want: "b1/timed-out"},
		{rule: "A full segment shows the batch that does not fit.", want: "overflow",
			turn: conversation.Turn{Event: event.Event{Why: why.SegmentFull}}},
		{rule: "A session lights its broker.", test: decision.Session, want: "b2",
			turn: conversation.Turn{Event: event.Event{Node: 2}}},
		{rule: "A diverged log shows where it is to end.", test: decision.Diverged,
			want: "b1/offset:4 end 5"},
		{rule: "A small ISR lights its members.", test: decision.MinISR, want: isr},
		{rule: "So does one that is large enough.", test: decision.EnoughISR, want: isr},
		{rule: "So does an election.", test: decision.Elected, want: "b1; b2"},
		{rule: "So does an unclean one.", test: decision.Unclean, want: "b1; b2"},
		{rule: "A lead lights the epochs of both sites.", test: decision.EpochLead,
			want: epochs + "; 2b1/part:site-epochs"},
		{rule: "A stale epoch lights those of its own site.", test: decision.StaleEpoch,
			want: "b1; " + epochs},
		{rule: "So does a fresh one.", test: decision.FreshEpoch, want: "b1; " + epochs},
	} {
		turn := row.turn
		turn.From, turn.After = 1, world
		turn.Test = decision.Test{Rule: row.test, Limit: 5}
		var v stepview.View
		var got facts
		writerOf(s).addGauges(&v, &toldTurn{Turn: &turn})
		markFacts(&got, &reader{Stepper: s}, &v)
		assert.Equal(t, row.want, got.String(), row.rule)
	}
}

func TestANodeHasTheNameOfItsGroupInThePicture(t *testing.T) {
	nodesOf := func(history string) (nodes []stepview.Node) {
		s := stepsOf(t, history)
		last := s.toldTurns[s.Count()]
		for b := range last.After.AllBrokers() {
			node := writerOf(s).node(last, b.ID)
			node.Title = ""
			nodes = append(nodes, node)
		}
		return nodes
	}
	assert.Equal(t, []stepview.Node{{Name: "b1", Site: "cluster:1", Rank: 1},
		{Name: "b2", Site: "cluster:1", Rank: 2}}, nodesOf("cluster brokers=2"))
	assert.Equal(t, []stepview.Node{{Name: "cluster:1", Site: "cluster:1", Rank: 1},
		{Name: "cluster:2", Site: "cluster:2", Rank: 2}}, nodesOf("cluster; cluster"))

	s := stepsOf(t, "cluster brokers=2; topic orders replicas=2; stop b2").RestingAt(1)
	controller := s.View(inputOf(s)).Rows[1].From
	assert.Equal(t, "controller", controller.Name)
	assert.Equal(t, math.MaxInt, controller.Rank, "it stands at the right")
}

func TestAnObjectHasTheNameOfItsGroupInThePicture(t *testing.T) {
	for part, want := range map[conversation.Part]string{conversation.RecordAt: "offset:7",
		conversation.LogEnd: "offset:6", conversation.Segment: "segment:7",
		conversation.HighWatermark: "hw", conversation.GroupCommit: "bookmark",
		conversation.CleanOffset: "mcco", conversation.Replica: ""} {
		assert.Equal(t, want, nameOf(conversation.Object{Part: part, Offset: 7}))
	}
}

func TestAMessageIsLabelledWithItsRecords(t *testing.T) {
	for _, row := range []struct {
		rule, records, want string
		isTinted            bool
	}{
		{rule: "One record has its key and value, or its value alone.", records: "records=(a=1)",
			want: "a 1|1", isTinted: true},
		{rule: "A tombstone has no briefer form.", records: "records=(a)",
			want: "a tombstone|a tombstone", isTinted: true},
		{rule: "Several are listed, or counted. Two keys have no common colour.",
			records: "records=(a=1, b=2)", want: "a 1, b 2|2 records"},
		{rule: "Six are listed.", records: "count=6 key=a value=1", isTinted: true,
			want: "a 1, a 1, a 1, a 1, a 1, a 1|6 records"},
		{rule: "Seven are only counted.", records: "count=7 key=a value=1", want: "7 records",
			isTinted: true},
		{rule: "A label can have 32 letters.", isTinted: true,
			records: "records=(a=1, a=1, a=1, a=1, a=1, a=12345)",
			want:    "a 1, a 1, a 1, a 1, a 1, a 12345|6 records"},
		{rule: "It cannot have 33.", records: "records=(a=1, a=1, a=1, a=1, a=1, a=123456)",
			want: "6 records", isTinted: true},
	} {
		s := stepsOf(t, "cluster; topic orders; producer shop; produce shop orders "+row.records)
		m := writerOf(s).message(s.toldTurns[1], stepview.Travelling)
		assert.Equal(t, row.want, strings.Join(m.Labels, "|"), row.rule)
		assert.Equal(t, row.isTinted, m.Tint.Edge.A > 0, row.rule)
	}
}

func TestAPressKeepsItsState(t *testing.T) {
	s := stepsOf(t, oneWrite).RestingAt(2)
	assert.Same(t, s.State(), s.State(), "every frame asks for it")
}

func TestOnlyTheLatestRecordsOfALogCanBePressed(t *testing.T) {
	s := stepsOf(t, "cluster; topic orders; producer shop; produce shop orders count=13")
	s.GoToEnd()
	records := s.View(inputOf(s)).Pressable
	assert.Len(t, records, 12)
	assert.Equal(t, "steps follow=b1/orders-0/1", records[0].Say.Line)
}

func TestAProducersEarlierWritesGiveWayWhileItsNextIsPartlyTold(t *testing.T) {
	s := stepsOf(t, oneWrite).RestingAt(2)
	step := s.current().Address.Step
	earlier := view.Action{Kind: view.Wrote, Client: 1, Step: step - 1}
	for _, row := range []struct {
		rule  string
		other view.Action
		want  int
	}{
		{rule: "The write of this step replaces an earlier one.", want: 1,
			other: view.Action{Kind: view.Wrote, Client: 1, Step: step}},
		{rule: "A write that is told in full does not.", other: earlier, want: 2},
		{rule: "Nor does a later one.", want: 2,
			other: view.Action{Kind: view.Wrote, Client: 1, Step: step + 1}},
		{rule: "Nor does that of another producer.", want: 2,
			other: view.Action{Kind: view.Wrote, Client: 2, Step: step}},
		{rule: "Nor does a failure.", want: 2,
			other: view.Action{Kind: view.Failed, Client: 1, Step: step}},
	} {
		failure := view.Action{Kind: view.Failed, Client: 1, Step: step - 1}
		want := []view.Action{failure, row.other, earlier}
		assert.Equal(t, want[:1+row.want], s.CurrentActions(want), row.rule)
	}
}
