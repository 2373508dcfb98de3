package disks

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/stage/layers"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a disk, in points.
const (
	diskTitle, diskHeight, diskLeast = 26, 52, 30
	diskGap, diskPadding, diskRadius = 10, 4, 8
	diskWidthMost                    = 860
)

// Part is the name in show= that asks for the diagram.
const Part = "disks"

const flagRow, sideGap, narrowEdge = logview.MarkerHeight + 2, 10, 6

// usage is that of one cluster at the moment on display.
type usage struct {
	layers.Usage
	// changing is set between two stops with different counts.
	changing bool
}

// usages has that of each cluster in which the partition has a leader, Apache Kafka first.
func usages(in *view.Input) (list []usage) {
	for at := range cluster.Clusters(in.After) {
		if u, hasLeader := layers.UsageIn(in, at); hasLeader && u.IsCoordinated {
			list = append(list, usage{Usage: u})
		} else if hasLeader {
			list = slices.Insert(list, 0, usage{Usage: u})
		}
	}
	return list
}

// usagesShown moves all disks together from one stop to the next. In between, the clusters are
// written to and compacted in turn, so their logs cannot be compared. "Step by step" tells those
// turns, and shows them as they are.
func usagesShown(in *view.Input) []usage {
	list, t := usages(in), layers.Elapsed(in)
	if t >= 1 || in.Steps != nil {
		return list
	}
	from, to := usagesIn(in, in.Cue.Start), usagesIn(in, in.Cue.End)
	if len(from) != len(list) || len(to) != len(list) {
		return list
	}
	for i := range list {
		u, a, b := &list[i], from[i], to[i]
		u.Values = draw.Lerp(a.Values, b.Values, t)
		u.Tombstones = draw.Lerp(a.Tombstones, b.Tombstones, t)
		u.Overdue = draw.Lerp(a.Overdue, b.Overdue, t)
		u.Count, u.changing = a.Count, t > 0 && a.Count != b.Count
		u.Holder = b.Holder
		if b.Overdue == 0 {
			u.Holder = a.Holder
		}
	}
	return list
}

func usagesIn(in *view.Input, w *cluster.World) []usage {
	type key struct{ world *cluster.World }
	return view.Once(in, key{world: w}, func() []usage {
		still := *in
		still.Before, still.After, still.Phase = w, w, 1
		return usages(&still)
	})
}

// Draw draws the disks. They have one scale, on which the scene's longest log just fits.
func Draw(k ui.Kit, in *view.Input, area draw.Box) {
	const spare = 1.04
	capacity := view.Once(in, Part, func() (most float32) {
		for _, stop := range in.Stops() {
			for _, u := range usages(stop) {
				most = max(most, u.Values+u.Tombstones+u.Overdue)
			}
		}
		return max(most*spare, 1)
	})
	area = area.Pad(max(area.W-diskWidthMost, 0)/2, 0)
	list := usagesShown(in)
	var below float32
	for _, u := range list {
		capacity = max(capacity, u.Values+u.Tombstones+u.Overdue) // between a write and its pass
		below += u.roomBelow(in, area.W)
	}
	count, least := float32(max(len(list), 1)), float32(diskLeast)
	if in.Bare {
		least = diskHeight
	}
	in.Need(area.H, float32(count*(diskTitle+least+diskGap))+below)
	pitch := min((area.H-below)/count, diskTitle+diskHeight+diskGap)
	area = area.Pad(0, (area.H-below-float32(count*pitch))/2)
	for _, u := range list {
		var row draw.Box
		row, area = area.CutTop(pitch+u.roomBelow(in, area.W), 0)
		u.draw(k, in, row, capacity)
	}
}

// roomBelow is the height of the list of replicas and of the outcome.
func (u usage) roomBelow(in *view.Input, width float32) float32 {
	var list float32
	if u.formerReplicas(in) != nil {
		list = assignmentRow
	}
	return list + in.OutcomeRoom(width, u.Broker).Y +
		in.Demands().Feet.Of(u.Broker)
}

func (u usage) draw(k ui.Kit, in *view.Input, row draw.Box, capacity float32) {
	name := "Apache Kafka"
	if u.IsCoordinated {
		name = "Redpanda"
	}
	count := fmt.Sprint(u.Count, " ", in.Say("cell.tombstones", "n", u.Count))
	if u.changing {
		count = "…"
	} else if u.IsCoordinated && in.Steps != nil {
		count = "MTRO " + u.MTRO + " · " + count
	}
	group := draw.Group{ID: u.Broker, Role: draw.RoleBroker, Box: row, Nodes: u.Broker,
		Say: name + ", " + count, Names: subject.NameLog}
	if in.InSteps { // its ring must clear the words
		group.Box = row.Pad(-diskGap, 0)
	}
	k.Group(group, func() {
		_, rest := row.CutBottom(in.Demands().Feet.Of(u.Broker), 0)
		outcome, rest := rest.CutBottom(in.OutcomeRoom(row.W, u.Broker).Y, diskGap)
		in.DrawOutcome(k, outcome, u.Broker)
		if former := u.formerReplicas(in); former != nil {
			var list draw.Box
			list, rest = rest.CutBottom(flagRow, assignmentRow-flagRow)
			u.drawAssignment(k, in, list, former)
		}
		title, disk := rest.CutTop(min(diskTitle, rest.H/2), 0)
		words := k.T.Words(theme.Body).In(k.T.Mute)
		_, title = title.CutLeft(logview.Whole(k, title, k.T.Words(theme.Lead).Bold(), name),
			sideGap)
		_, title = title.CutRight(logview.Whole(k, title, words.At(draw.End), count), sideGap)
		logview.Whole(k, title, words, in.Say("replicas.disk"), in.Say("replicas.disk-short"))
		k.At(draw.Back, func() {
			k.Rect(disk, draw.Fill(k.T.Card).Edged(k.T.Ink, 1.6).Round(diskRadius))
		})
		u.drawContent(k, in, disk.Inset(diskPadding), capacity)
	})
}

func (u usage) drawContent(k ui.Kit, in *view.Input, free draw.Box, capacity float32) {
	scale := free.W / capacity
	var b draw.Box // of the latest bar
	fill := func(records float32, bar logview.Bar) (labelled bool) {
		b, free = free.CutLeft(min(records*scale, free.W), 0)
		return b.W <= diskPadding || bar.Draw(k, b.Pad(1, 0))
	}
	fill(u.Values, logview.Bar{ID: "values", Tint: theme.Pair{Fill: k.T.Plain.Fill, Edge: k.T.Ink},
		Labels: []string{in.Say("replicas.disk-values")}})
	last := logview.Bar{ID: "tombstones", Names: subject.NameTombstone, Tint: k.T.Wait,
		Labels: []string{in.Say("replicas.disk-recent"), in.Say("replicas.disk-recent-short")}}
	labelled := fill(u.Tombstones, last)
	if freed := u.freed(in); freed > 0 && labelled { // or else that label needs the room
		fill(freed, logview.Bar{ID: "freed", Tint: k.T.Live, Foreseen: true,
			Labels: []string{in.Say("replicas.disk-freed")}})
	}
	if u.Overdue > 0 {
		last.ID, last.Solid = "overdue", true
		last.Labels = []string{in.Say("replicas.disk-held", "n", u.Holder),
			in.Say("replicas.disk-held-short", "n", u.Holder)}
		isHolder := func(id api.NodeID) bool { return int(id.Local()) == u.Holder }
		if !slices.ContainsFunc(u.Replicas, isHolder) {
			last.Labels = []string{in.Say("countdown.tombstone-due")}
		}
		labelled = fill(u.Overdue, last)
	}
	words := k.T.Words(theme.Body).Bold().In(k.T.Wait.Edge)
	if labelled || logview.Whole(k, free.Pad(diskPadding, 0), words, last.Labels...) > 0 {
		return
	}
	if last.Solid {
		writeInTwoLines(k, b.Inset(diskPadding), words.In(k.T.Card).At(draw.Middle),
			last.Labels[len(last.Labels)-1])
	}
}

// freed is the room that overdue tombstones took at an earlier stop, once all of them have gone.
func (u usage) freed(in *view.Input) (most float32) {
	for _, stop := range in.Stops() {
		for _, earlier := range usagesIn(in, stop.After) {
			if stop.Step.N <= in.Told() && earlier.IsCoordinated == u.IsCoordinated &&
				u.Overdue == 0 {
				most = max(most, earlier.Overdue)
			}
		}
	}
	return most
}

// writeInTwoLines breaks a text after its first word. It writes both lines or neither.
func writeInTwoLines(k ui.Kit, b draw.Box, words draw.Words, text string) {
	first, rest, _ := strings.Cut(text, " ")
	words = logview.Fitting(rest, b.W, words)
	upper, lower := b.CutTop(b.H/2, 0)
	if lower.H >= words.Px && logview.Whole(k, lower, words, rest) > 0 {
		logview.Whole(k, upper, words, first)
	}
}
