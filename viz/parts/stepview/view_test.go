package stepview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

var (
	shop = Node{Name: "shop", Title: "shop"}
	b1   = Node{Name: "b1", Title: "Broker 1", Site: "cluster:1", Rank: 1}
	b2   = Node{Name: "b2", Title: "Broker 2", Site: "cluster:1", Rank: 2}

	toBroker = Wire{From: "shop", To: "b1", Way: []draw.Pt{{X: 100, Y: 100}, {X: 300, Y: 100}}}
)

func viewOf(rows ...Row) *View {
	v := &View{Rows: rows, At: len(rows) - 1, Headline: "It happens.",
		Say: func(key string, _ ...any) string { return key }}
	if v.row().isMessage() {
		v.Card = &Card{Title: "Produce request"}
		v.Card.Add(Field{Name: "acks", Value: "1"}, true)
		r := v.row()
		v.traffic.Messages = []Message{{ID: r.Message, From: r.From, To: r.To, Stage: Travelling,
			IsResponse: r.Shape == Response, Partition: "orders-0",
			Labels: []string{"alice paid", "paid"}}}
	}
	return v
}

func request() Row { return Row{Shape: Request, From: shop, To: b1, Label: "Produce", Message: 7} }

func newKit() ui.Kit {
	look := theme.Light()
	return ui.Kit{Pen: draw.On(draw.New(1440, 800, look.Paper)), T: look}
}

func drawn(v *View, screen func(ui.Kit)) *draw.Frame {
	k := newKit()
	v.Draw(k, k.Boxes[0], func(draw.Box) { screen(k) })
	k.Done()
	return k.Frame
}

func boxes(f *draw.Frame, kind string) (list []draw.Box) {
	for _, g := range f.Groups {
		if strings.HasPrefix(g.ID, "steps "+kind+" ") {
			list = append(list, g.Box)
		}
	}
	return list
}

func cell(broker, partition int) draw.Box {
	return draw.B(float32(100+100*partition), float32(100+100*broker), 40, 40)
}

// twoByTwo has a record at offset 0 in two partitions of two brokers.
func twoByTwo(k ui.Kit) {
	for i, node := range []string{"b1", "b2"} {
		k.Group(draw.Group{Nodes: node, Box: cell(i, 0).Join(cell(i, 1))}, func() {
			for j, partition := range []string{"orders-0", "orders-1"} {
				k.Group(draw.Group{Partition: partition}, func() {
					record := draw.Group{Role: draw.RoleRecord, Names: "offset:0", Box: cell(i, j)}
					k.Group(record, func() {})
				})
			}
		})
	}
}

func TestAMarkIsLitOnlyInItsOwnLog(t *testing.T) {
	v := viewOf(Row{Shape: Note, From: b2})
	v.Marks = []Mark{{Node: b2, Name: "offset:0", Partition: "orders-1"}}
	assert.Equal(t, []draw.Box{cell(1, 1)}, boxes(drawn(v, twoByTwo), "lit"))

	v.Marks[0].Partition = "orders-2"
	assert.Equal(t, []draw.Box{cell(1, 0).Join(cell(1, 1))}, boxes(drawn(v, twoByTwo), "lit"),
		"without that log, the broker is lit")
}

func TestAPressFollowsOnlyItsOwnRecord(t *testing.T) {
	v := viewOf(Row{})
	v.Pressable = []Pressable{{Mark: Mark{Node: b1, Name: "offset:0", Partition: "orders-1"},
		Say: ui.Say{Line: "follow"}}}
	f := drawn(v, twoByTwo)
	assert.Equal(t, "follow", f.HitAt(cell(0, 1).Mid()).Line)
	assert.Nil(t, f.HitAt(cell(0, 0).Mid()))
}

func TestAMessageRestsOnItsWireAsThePictureIsMagnified(t *testing.T) {
	v := viewOf(request())
	f := drawn(v, func(k ui.Kit) {
		k.Scaled(draw.Pt{}, 2, func() { assert.True(t, v.Takes(k, toBroker)) })
	})
	require.Len(t, boxes(f, "message"), 1)
	assert.Equal(t, draw.P(400, 200), boxes(f, "message")[0].Mid())
	assert.Empty(t, boxes(f, "ends"))
}

func stillOf(v *View, screen func(ui.Kit)) Still {
	v.IsMoving = true
	return Still{View: v, Frame: drawn(v, func(k ui.Kit) {
		v.Takes(k, toBroker)
		screen(k)
	})}
}

func (m *Motion) at(share float32) *draw.Frame {
	f := new(draw.Frame)
	m.Draw(f, theme.Light(), share)
	return f
}

func TestAResponseTravelsBackAndOnlyThenItsClientChanges(t *testing.T) {
	v := viewOf(Row{Shape: Response, From: b1, To: shop})
	v.traffic.Messages[0].Stage = Arrived
	from := stillOf(viewOf(Row{}), func(ui.Kit) {})
	to := stillOf(v, func(k ui.Kit) { k.TextIn(cell(2, 2), "done", k.T.Words(theme.Body)) })
	assert.Empty(t, boxes(to.Frame, "message"))
	m := NewMotion(from, from, to, Pace{Passage: 1, Effect: 1})
	assert.InDelta(t, toBroker.Way[1].X, boxes(m.at(0.01), "message")[0].Mid().X, 1)
	const arrowhead, stride = 8, 6
	assert.InDelta(t, toBroker.Way[0].X+arrowhead+stride/2, boxes(m.at(0.5), "message")[0].X,
		stride/2, "it stops just short of the arrowhead")
	assert.NotContains(t, m.at(0.5).String(), "done")
	assert.Contains(t, m.at(1).String(), "done")
}

func TestAnAcceptedRecordMovesFromItsMessageIntoTheLog(t *testing.T) {
	v, place := viewOf(Row{Shape: Note, From: b1}), cell(3, 3)
	v.SetTraffic(Traffic{Carrier: request().Message,
		Accepted: []Mark{{Node: b1, Name: "offset:0"}}})
	from := stillOf(viewOf(request()), func(ui.Kit) {})
	to := stillOf(v, func(k ui.Kit) {
		k.Group(draw.Group{Nodes: "b1"}, func() {
			k.Group(draw.Group{Role: draw.RoleRecord, Names: "offset:0", Box: place},
				func() { k.Rect(place, draw.Fill(k.T.Ink)) })
		})
	})
	record := func(f *draw.Frame) (middles []draw.Pt) {
		for _, op := range f.Ops {
			if op.W == place.W && op.H == place.H {
				middles = append(middles, op.Box().Mid())
			}
		}
		return middles
	}
	m := NewMotion(from, from, to, Pace{Approach: 1, Effect: 1})
	assert.Empty(t, record(m.at(0.5)), "its request has only just arrived")
	assert.Less(t, distance(toBroker.Way[1], record(m.at(0.51))[0]), float32(1))
	assert.Equal(t, []draw.Pt{place.Mid()}, record(m.at(1)))
	assert.Empty(t, boxes(m.at(1), "message"))
}

func TestAMessageWithoutAWireStandsWithTheWords(t *testing.T) {
	v := viewOf(request())
	f := drawn(v, func(k ui.Kit) {
		assert.False(t, v.Takes(k, Wire{From: "shop", To: "b2", Way: toBroker.Way}))
		assert.False(t, v.Takes(k, Wire{From: "shop", To: "b1", Way: toBroker.Way,
			Partition: "x-0"}))
		assert.False(t, v.Takes(newKit(), toBroker), "another frame is only being measured")
	})
	require.Len(t, boxes(f, "message"), 1)
	assert.True(t, boxes(f, "words")[0].Holds(boxes(f, "message")[0], 0))
}

func TestAMessageSaysWhatItCarriesAndItsFieldsStandOnce(t *testing.T) {
	v := viewOf(request())
	f := drawn(v, func(k ui.Kit) { v.Takes(k, toBroker) })
	assert.Contains(t, f.String(), "alice paid")
	assert.Equal(t, 1, strings.Count(f.String(), "acks"))
}

func TestFiveMessagesShareAWireInTheirOrderAndAnUnsentOneIsNotThere(t *testing.T) {
	v := viewOf(Row{})
	for id := range int64(6) {
		v.traffic.Messages = append(v.traffic.Messages,
			Message{ID: id + 1, From: shop, To: b1, Stage: Travelling})
	}
	v.traffic.Messages[5].Stage = Unsent
	all := boxes(drawn(v, func(k ui.Kit) { v.Takes(k, toBroker) }), "message")
	require.Len(t, all, 5)
	for i := range all[1:] {
		assert.Less(t, all[i+1].Right(), all[i].X)
	}
}

func TestTheWordsMoveUpToALowPicture(t *testing.T) {
	v := viewOf(Row{})
	f := drawn(v, func(k ui.Kit) { v.EndsAt(k, 200) })
	assert.InDelta(t, 200+margin, boxes(f, "words")[0].Y, margin)
}

func TestLabelsStandClearOfASlantedArrow(t *testing.T) {
	left, arrived := request(), request()
	left.Departs, arrived.Flight = true, 2
	k := newKit()
	Diagram(k, draw.B(0, 0, 400, 300),
		[]Row{left, {Shape: Note, From: b1, Label: "appends offset 12"}, arrived}, 2, "")
	labels, betweenLifelines := 0, draw.B(100, 0, 200, 300)
	for _, op := range k.Ops {
		if op.Kind == draw.KindText && op.Y > headRow {
			labels++
			assert.True(t, op.Box().Meet(betweenLifelines).Empty(), op.Text)
		}
	}
	assert.GreaterOrEqual(t, labels, 3)
}
