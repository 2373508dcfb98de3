package stepview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/golden"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// trip is the motion from a press with some messages to one with others.
type trip struct {
	rule     string
	from, to []Message
	pace     Pace
	// wire is toBroker unless it has a From. laterWire, if it has one, replaces it afterwards.
	wire, laterWire Wire
}

func (row trip) motion() *Motion {
	still := func(messages []Message, wires ...Wire) Still {
		v := carrying(messages...)
		v.IsMoving = true
		wire := wires[slices.IndexFunc(wires, func(w Wire) bool { return w.From != "" })]
		return Still{View: v, Frame: drawn(v, func(k ui.Kit) { v.Takes(k, wire) })}
	}
	from := still(row.from, row.wire, toBroker)
	to := still(row.to, row.laterWire, row.wire, toBroker)
	if row.pace[Effect] == 0 {
		return NewMotion(from, to, to, row.pace)
	}
	return NewMotion(from, from, to, row.pace)
}

// flightText says where the messages are and how opaque, and how opaque their trails are.
func flightText(f *draw.Frame) string {
	var parts []string
	for i, g := range f.Groups {
		ops := slices.DeleteFunc(slices.Clone(f.Ops),
			func(op draw.Op) bool { return int(op.Group) != i || op.Edge.A == 0 })
		name := strings.TrimPrefix(g.ID, "steps ")
		switch kind, _, _ := strings.Cut(name, " "); kind {
		case "message":
			parts = append(parts, fmt.Sprintf("%s at %v %d%%", name, g.Box, opacityOf(ops[0])))
		case "wire", "ends":
			parts = append(parts, fmt.Sprintf("%s %d%%", kind, opacityOf(ops[len(ops)-1])))
		}
	}
	return strings.Join(parts, ", ")
}

func opacityOf(op draw.Op) int { return int(op.Edge.A) * 100 / 255 }

func trips() []trip {
	one := func(m Message) []Message { return []Message{m} }
	none, shown, moved := Wire{From: "nobody"}, toBroker, toBroker
	shown.IsDrawn, moved.Way = true, []draw.Pt{{X: 140, Y: 200}, {X: 340, Y: 200}}
	return []trip{
		{rule: "A message of the press fades in and arrives after the prelude.",
			to: one(asking(1, Arrived)), pace: Pace{Prelude: 0.4, Passage: 0.4}},
		{rule: "One that stays on its way leaves after the effect.",
			to: one(asking(1, Travelling)), pace: Pace{Effect: 0.4, Departure: 0.4}},
		{rule: "One without a departure of its own comes with the change.",
			to: one(asking(2, Travelling)), pace: Pace{Prelude: 0.4, Passage: 0.4}},
		{rule: "So does another press's arrival.", to: one(asking(2, Arrived)),
			pace: Pace{Effect: 0.4, Departure: 0.4}},
		{rule: "An earlier message arrives before the effect.", from: one(asking(2, Travelling)),
			to: one(asking(2, Arrived)), pace: Pace{Approach: 0.4, Effect: 0.4}},
		{rule: "One that is handled arrives and fades, and its trail lasts longer.",
			from: one(asking(2, Travelling)), pace: Pace{Approach: 0.4, Effect: 0.4}},
		{rule: "Without a wire, its row fades with it.", from: one(asking(2, Travelling)),
			wire: none, pace: Pace{Approach: 0.4, Effect: 0.4}},
		{rule: "One that waits makes way for the next.", from: one(asking(2, Arrived)),
			to: one(answering(1, Arrived)), pace: Pace{Passage: 0.4, Effect: 0.4}},
		{rule: "One that travels arrives first.", from: one(asking(2, Travelling)),
			pace: Pace{Approach: 0.4, Passage: 0.2, Effect: 0.2}},
		{rule: "One that travels on follows its wire, and changes its label halfway.",
			from: one(asking(2, Travelling)), to: one(asking(2, Travelling, "a")), laterWire: moved,
			pace: Pace{Effect: 0.4, Departure: 0.4}},
		{rule: "A loss that the screen draws fades into it.", to: one(answering(1, Lost)),
			wire: shown, pace: Pace{Passage: 0.4, Effect: 0.4}},
		{rule: "Afterwards it is the screen's alone.", from: one(answering(1, Lost)), wire: shown,
			pace: Pace{Effect: 0.8}},
	}
}

func TestHowMessagesMove(t *testing.T) {
	var all []string
	for _, row := range trips() {
		text, m := "# "+row.rule+"\n", row.motion()
		for _, share := range []float32{0, 0.125, 0.25, 0.5, 0.625, 0.8125, 1} {
			if flight := flightText(m.at(share)); flight != "" {
				text += fmt.Sprintf("%.2f s: %s\n", share*row.pace.Seconds(), flight)
			}
		}
		all = append(all, text)
	}
	golden.File(t, "testdata/motion.txt", strings.Join(all, "\n"))
}

func TestAMotionPlayedBackwardsIsItsReverse(t *testing.T) {
	const frames = 8
	for _, row := range trips() {
		m := row.motion()
		var forth []string
		for i := range frames + 1 {
			forth = append(forth, m.at(float32(i)/frames).String())
		}
		for i, want := range slices.Backward(forth) {
			assert.Equal(t, want, m.at(float32(i)/frames).String(), row.rule)
		}
		for share, rest := range map[float32]*View{0: m.from, 1: m.to} {
			resting := painted(rest.drawTokens)
			assert.Equal(t, boxes(resting, "message"), boxes(m.at(share), "message"), row.rule)
		}
	}
}

func TestAMessageOnItsWayPassesOverAnything(t *testing.T) {
	k := newKit()
	ground(k, cell(0, 0))
	trips()[0].motion().to.DrawFlight(k.Frame, k.T, 0.75)
	require.Greater(t, len(k.Ops), 1)
	for _, op := range k.Ops {
		assert.Equal(t, op.Group != 0, op.Flags&draw.Fading != 0, k.Groups[op.Group].ID)
	}
}

func TestThePictureChangesInItsPreludeAndItsEffect(t *testing.T) {
	still := func(text string) Still {
		return stillOf(viewOf(Row{}),
			func(k ui.Kit) { k.TextIn(cell(0, 0), text, k.T.Words(theme.Body)) })
	}
	m := NewMotion(still("one"), still("two"), still("six"),
		Pace{Prelude: 1, Passage: 2, Effect: 1})
	for share, want := range map[float32]string{0: "one", 0.25: "two", 0.75: "two", 1: "six"} {
		for _, text := range []string{"one", "two", "six"} {
			assert.Equal(t, text == want, strings.Contains(textsOf(m.at(share)), text), share)
		}
	}
}

func TestWordsStandStillBehindAnotherViewUnlessThatIsAnExchange(t *testing.T) {
	for exchange, want := range map[*Exchange]string{nil: "Front.", {}: "It happens."} {
		v, front := viewOf(Row{}), viewOf(Row{})
		front.Headline, front.Figure.Exchange = "Front.", exchange
		Behind(v, front)
		assert.Contains(t, textsOf(drawn(v, func(ui.Kit) {})), want)
	}
}

// stage is a picture with some of the things that a record can come from or go to.
func stage(v *View, things string) Still {
	v.IsMoving = true
	all := map[string]draw.Group{"record": recordAt(0, cell(3, 3)),
		"gap":  {Names: "offset:0", Box: cell(3, 3)},
		"file": {Names: "segment:0", Box: draw.B(500, 300, 200, 40)}}
	return Still{View: v, Frame: drawn(v, func(k ui.Kit) {
		for thing := range strings.FieldsSeq(things) {
			switch thing {
			case "wire":
				v.Takes(k, toBroker)
			case "batch":
				group(k, draw.Group{Box: cell(1, 1)})
				k.Groups[len(k.Groups)-1].Names += " " + WaitingBatch
			case "source":
				group(k, draw.Group{Nodes: "b2", Box: cell(2, 0)})
			case "original":
				group(k, draw.Group{Nodes: "b2", Box: cell(2, 0)}, recordAt(0, cell(2, 2)))
			}
		}
		k.Group(draw.Group{Nodes: "b1"}, func() {
			for thing := range strings.FieldsSeq(things) {
				group(k, all[thing])
			}
		})
	})}
}

func TestWhereANewRecordComesFrom(t *testing.T) {
	for _, row := range []struct{ rule, before, after, want string }{
		{rule: "It comes from its waiting batch.", before: "batch wire", after: "record file",
			want: "offset:0 from 220,220 replaces"},
		{rule: "Else it comes from its message.", before: "wire original", after: "record",
			want: "offset:0 from 300,100"},
		{rule: "Else it comes from its original.", before: "original", after: "record",
			want: "offset:0 from 320,320"},
		{rule: "Else it comes from its source.", before: "source", after: "record file",
			want: "offset:0 from 120,320"},
		{rule: "Else it only appears.", after: "record file"},
		{rule: "What is no record does not move.", before: "wire", after: "gap"},
		{rule: "A batch enters an empty file at its start.", before: "batch", after: "file",
			want: " from 520,320 replaces"},
		{rule: "Without a file it only fades.", before: "batch"},
		{rule: "A batch that begins to wait comes from the left.", after: "batch",
			want: "waiting-batch from 180,220"},
		{rule: "One that goes on waiting stays.", before: "batch", after: "batch"},
	} {
		v := viewOf(Row{})
		v.SetTraffic(Traffic{Carrier: request().Message, Source: b2,
			Accepted: []Mark{{Node: b1, Name: "offset:0"}},
			Segment:  Mark{Node: b1, Name: "segment:0"}})
		from, to := stage(viewOf(request()), row.before), stage(v, row.after)
		got := ""
		for _, e := range NewMotion(from, from, to, Pace{Effect: 1}).entrances(from.View) {
			got += strings.TrimSpace(to.Frame.Groups[e.Group].Names) + " from " + pointText(e.From)
			if e.Replaces > 0 {
				got += " replaces"
			}
		}
		assert.Equal(t, row.want, got, row.rule)
	}
}
