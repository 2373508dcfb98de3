package wire

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
)

// slotsMax is how many batches of a producer a broker remembers.
const slotsMax = len(log.Producer{}.Batches)

// slot is the number of a batch in the log, above its records.
type slot struct {
	*record.Batch
	box       draw.Box
	forgotten bool
	lit       bool // the stop is about it
}

// hasNumbers reports whether the producer numbers its batches, or a leader remembers any.
func (s *scene) hasNumbers() bool {
	p := cluster.Producer(s.in.After, s.client)
	return p != nil && p.Client.Config.EnableIdempotence ||
		slices.ContainsFunc(s.parts, func(id partID) bool {
			l := s.leaderLog(id).After
			return l != nil && len(l.Producers.Entries) > 0
		})
}

func (d *diagram) showsMemory(id partID) bool {
	return !d.leader(id).memory.Empty() && d.tellsMemory()
}

// tellsMemory is true throughout a scene in which a leader remembers something, and otherwise only
// at a stop that asks.
func (d *diagram) tellsMemory() bool {
	return d.numbers && !d.hides("producer-state") || d.in.Cue.Parts.Wants("producer-state")
}

func (d *diagram) slotRow(id partID) draw.Box {
	const usual, least, below = 32, 24, 20
	row := d.leader(id).memory
	row.H = min(usual, max(row.H-below, least))
	return row
}

// remembering is the leader's log as far as its memory has followed: once a write has landed.
func (d *diagram) remembering(id partID) *log.Log {
	l := d.logs[id]
	if slices.ContainsFunc(d.trips, func(t *trip) bool {
		return t.part == id && t.Handled.Step == d.step && d.progressOf(t).handled < landed
	}) || d.world(l.Node) != d.in.After {
		return l.Before
	}
	return l.After
}

// memoryWords tell what a leader remembers and, of a single producer, which sequence it expects.
func (d *diagram) memoryWords(id partID) (remembered, next string) {
	l := d.remembering(id)
	if l == nil || len(l.Producers.Entries) == 0 {
		return d.in.Say("requests.no-state"), ""
	}
	p := &l.Producers.Entries[len(l.Producers.Entries)-1]
	if p.Count == 0 {
		return d.in.Say("requests.no-state"), ""
	}
	last := int64(p.LastSequence())
	if !d.hides("next-sequence") {
		if len(l.Producers.Entries) > 1 {
			return d.in.Say("requests.remembers-each"), ""
		}
		next = d.in.Say("net.next", "n", last+1)
	}
	if next == "" && p.Epoch > 0 {
		next = d.in.Say("requests.epoch", "n", int(p.Epoch))
	}
	return d.in.Say("requests.remembers") + " " +
		d.in.Say("requests.seq", "n", seqs(int64(p.Batches[0].FirstSequence()), last)), next
}

// badge is the marker of some sequences. In a narrow column it has only the numbers.
func (d *diagram) badge(id, sequences string, width float32, hollow bool) logview.Marker {
	const overhang = 2
	text := d.in.Say("requests.seq", "n", sequences)
	m := logview.Marker{ID: "seq of " + id, Label: text, Say: text, Hollow: hollow,
		Names: subject.NameSequence}
	for _, number := range strings.Split(sequences, "–") {
		m.Names += " " + subject.NameSequence + ":" + number
	}
	if m.Width(d.T) > width+d.gap+overhang {
		m.Label = sequences
	}
	if m.Width(d.T) > width+d.gap+overhang {
		m.Label = lastDigits(sequences)
	}
	return m
}

// lastDigits shortens the long numbers of a range to their ends, in which neighbours differ.
func lastDigits(sequences string) string {
	const kept, long = 3, 6
	numbers := strings.Split(sequences, "–")
	for i, number := range numbers {
		if len(number) >= long {
			numbers[i] = "…" + number[len(number)-kept:]
		}
	}
	return strings.Join(numbers, "–")
}

// slots finds the numbered batches in view. A forgotten one counts if it has a column of its own.
func (d *diagram) slots(id partID) (list []slot) {
	l, row := d.remembering(id), d.slotRow(id)
	for _, r := range d.logs[id].Has {
		at, placed := d.recordAt[recordID{id, r.Offset}]
		if !placed || d.visible(at) < 1 || r.Offset >= l.EndOffset {
			continue
		}
		b := batchAt(l, r.Offset)
		if b == nil || b.BaseSequence < 0 {
			continue
		}
		s := slot{Batch: b, box: draw.B(at.X, row.Y, at.W, row.H),
			lit: d.in.Cue.About(id.topic, id.part, r) && !d.in.Cue.Dims(id.topic, id.part, r)}
		p, _ := l.Producers.Producer(b.ProducerID)
		s.forgotten = !slices.ContainsFunc(p.Cached(),
			func(c log.CachedBatch) bool { return c.FirstOffset() == b.BaseOffset })
		shared := d.recordAt[recordID{id, b.BaseOffset - 1}] == at ||
			d.recordAt[recordID{id, b.LastOffset() + 1}] == at
		if n := len(list); n > 0 && list[n-1].BaseOffset == b.BaseOffset {
			list[n-1].box = list[n-1].box.Join(s.box)
		} else if !shared {
			list = append(list, s)
		}
	}
	return list
}

// drawMemory is the part "producer-state": the numbers that a leader remembers.
func (d *diagram) drawMemory(id partID) (slots []slot) {
	b := d.leader(id)
	if d.tellsMemory() && !d.hasNumbers() && !d.layout.narrow {
		// Where an arrow takes the room above the log, the words stand under it.
		d.labels = append(d.labels, label{at: b.gate.Join(b.memory).Meet(d.window).Mid(),
			forms: oneOrTwoLines(d.in.Say("requests.no-state")), ink: d.T.Mute, plain: true,
			rank: rankDetail, lanes: []draw.Box{d.aboveLog(id), b.offsets.Meet(d.window)}})
	}
	if !d.showsMemory(id) {
		return nil
	}
	slots = d.slots(id)
	group := draw.Group{ID: "memory", Role: draw.RoleMarker, Names: subject.PartPrefix + "memory"}
	for _, s := range slots {
		group.Box = group.Box.Join(s.box)
	}
	if len(slots) > 0 {
		group.Say = d.in.Say("requests.remembers")
	}
	d.Group(group, func() {
		d.drawFrames(slots)
		for i := range slots {
			d.drawSlot(id, slots, i)
		}
	})
	return slots
}

// drawFrames puts one frame around each run of neighbouring slots of one producer.
func (d *diagram) drawFrames(slots []slot) {
	const radius, stroke = 6, 1.8
	slots = slices.DeleteFunc(slices.Clone(slots), func(s slot) bool { return s.forgotten })
	for len(slots) > 0 {
		frame, n := slots[0].box, 1
		for n < len(slots) && slots[n].ProducerID == slots[0].ProducerID &&
			slots[n].box.X <= frame.Right()+d.gap+1 && slots[n].box.X > frame.X {
			frame = frame.Join(slots[n].box)
			n++
		}
		frame = frame.Pad(-min(d.gap/2, 3), 0)
		d.taken = append(d.taken, frame)
		d.At(draw.Boxes, func() {
			d.Rect(frame, draw.Fill(d.T.Card).Edged(d.T.State.Edge, stroke).Round(radius))
			for _, s := range slots[1:n] {
				x := s.box.X - d.gap/2
				d.Line(draw.Edge(d.T.Card.Mix(d.T.State.Edge, 0.5), 1),
					draw.P(x, frame.Y), draw.P(x, frame.Bottom()))
			}
		})
		slots = slots[n:]
	}
}

func (d *diagram) drawSlot(id partID, slots []slot, i int) {
	s := &slots[i]
	longForgotten := s.forgotten && i+1 < len(slots) && slots[i+1].forgotten
	if longForgotten && !s.lit {
		return
	}
	m := d.badge(fmt.Sprint(s.BaseOffset), seqs(int64(s.BaseSequence), int64(s.LastSequence())),
		s.box.W, !s.lit)
	if m.Gone = s.forgotten; m.Gone {
		m.Say += " (" + d.in.Say("requests.forgotten") + ")"
	}
	if m.Width(d.T) <= s.box.W+2*logview.LogPadding {
		d.taken = append(d.taken, m.Badge(d.Kit, s.box.Mid()).Inset(-1))
	}
	tip := d.in.Say("net.slot-tip", "from", int(s.BaseSequence), "to", int(s.LastSequence()),
		"offset", s.LastOffset())
	d.Hit(draw.Hit{Box: s.box, Tip: tip, Say: tip})
	under := draw.P(s.box.Mid().X, s.box.Bottom()+textLine/2)
	switch {
	case s.forgotten && !longForgotten:
		d.annotate(id, under, d.T.Wait.Edge, d.in.Say("requests.forgotten"))
	case !s.forgotten && slots[0].ProducerID != slots[len(slots)-1].ProducerID &&
		(i == 0 || slots[i-1].ProducerID != s.ProducerID):
		d.annotate(id, under, d.T.Mute, d.in.Say("net.pid", "pid", s.ProducerID))
	}
}
