package replicas

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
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

// usage is what a partition takes on its leader's disk, in records, so equal counts look equal.
type usage struct {
	broker             string
	values, tombstones float32
	// overdue are the further tombstones that have expired, and that only the MTRO keeps.
	overdue float32
	count   int // of all tombstones
	// holder is the number of the broker that they wait for.
	holder      int
	mtro        string
	coordinated bool
	// changing is set between two stops with different counts.
	changing bool
	cluster  int
	replicas []api.NodeID
}

// usages has that of each cluster in which the partition has a leader, Apache Kafka first.
func usages(in *view.Input) (list []usage) {
	for at := range cluster.Clusters(in.After) {
		s := &scene{in: in, play: strip.Playing(in)}
		if s.resolveIn(at) && s.leading() != nil {
			u, place := s.usageOf(s.leading()), 0
			if u.coordinated {
				place = len(list)
			}
			list = slices.Insert(list, place, u)
		}
	}
	return list
}

// usagesShown moves all disks together from one stop to the next. In between, the clusters are
// written to and compacted in turn, so their logs cannot be compared. "Step by step" tells those
// turns, and shows them as they are.
func usagesShown(in *view.Input) []usage {
	list, t := usages(in), elapsed(in)
	if t >= 1 || in.Steps != nil {
		return list
	}
	from, to := usagesIn(in, in.Cue.Start), usagesIn(in, in.Cue.End)
	if len(from) != len(list) || len(to) != len(list) {
		return list
	}
	for i := range list {
		u, a, b := &list[i], from[i], to[i]
		u.values = draw.Lerp(a.values, b.values, t)
		u.tombstones = draw.Lerp(a.tombstones, b.tombstones, t)
		u.overdue = draw.Lerp(a.overdue, b.overdue, t)
		u.count, u.changing = a.count, t > 0 && a.count != b.count
		u.holder = b.holder
		if b.overdue == 0 {
			u.holder = a.holder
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

func (s *scene) usageOf(l *lane) usage {
	u := usage{broker: l.Node.String(), coordinated: l.agreed != nil, cluster: s.at,
		replicas: cluster.PartitionIn(s.in.After, s.at, s.topic, s.part).Replicas}
	if u.coordinated {
		// A step may rest where all have compacted further, and the MTRO waits for nobody.
		if slowest := s.slowest(tombstoneRound); s.in.Steps == nil ||
			slowest.settled().MCCO <= l.agreed.MTRO {
			u.holder = int(slowest.Node.Local())
		}
		u.mtro = boundText(l.agreed.MTRO)
	}
	for i := range l.After.Segments {
		for j := range l.After.Segments[i].Batches {
			batch := &l.After.Segments[i].Batches[j]
			for _, r := range s.in.Cache.Batch(batch).Records {
				if r.Kind != view.KindTombstone {
					u.values++
					continue
				}
				u.count++
				if s.isOverdue(l, r.Offset) {
					u.overdue++
				} else if s.in.Steps != nil && u.coordinated && s.looksExpired(l, r.Offset) {
					u.overdue, u.holder = u.overdue+1, 0 // it waits only for the cleaner
				} else {
					u.tombstones++
				}
			}
		}
	}
	return u
}

// drawDisks is the part "disks". They have one scale, on which the scene's longest log just fits.
func drawDisks(k ui.Kit, in *view.Input, area draw.Box) {
	const spare = 1.04
	capacity := view.Once(in, partDisks, func() (most float32) {
		for _, stop := range in.Stops() {
			for _, u := range usages(stop) {
				most = max(most, u.values+u.tombstones+u.overdue)
			}
		}
		return max(most*spare, 1)
	})
	area = area.Pad(max(area.W-diskWidthMost, 0)/2, 0)
	list := usagesShown(in)
	var below float32
	for _, u := range list {
		capacity = max(capacity, u.values+u.tombstones+u.overdue) // between a write and its pass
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
	return sizeIf(u.formerReplicas(in) != nil, assignmentRow) + in.OutcomeRoom(width, u.broker).Y +
		in.Demands().Feet.Of(u.broker)
}

func (u usage) draw(k ui.Kit, in *view.Input, row draw.Box, capacity float32) {
	name := "Apache Kafka"
	if u.coordinated {
		name = "Redpanda"
	}
	count := fmt.Sprint(u.count, " ", in.Say("cell.tombstones", "n", u.count))
	if u.changing {
		count = "…"
	} else if u.coordinated && in.Steps != nil {
		count = "MTRO " + u.mtro + " · " + count
	}
	group := draw.Group{ID: u.broker, Role: draw.RoleBroker, Box: row, Nodes: u.broker,
		Say: name + ", " + count, Names: subject.NameLog}
	if in.InSteps { // its ring must clear the words
		group.Box = row.Pad(-diskGap, 0)
	}
	k.Group(group, func() {
		_, rest := row.CutBottom(in.Demands().Feet.Of(u.broker), 0)
		outcome, rest := rest.CutBottom(in.OutcomeRoom(row.W, u.broker).Y, diskGap)
		in.DrawOutcome(k, outcome, u.broker)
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
	fill(u.values, logview.Bar{ID: "values", Tint: theme.Pair{Fill: k.T.Plain.Fill, Edge: k.T.Ink},
		Labels: []string{in.Say("replicas.disk-values")}})
	last := logview.Bar{ID: "tombstones", Names: subject.NameTombstone, Tint: k.T.Wait,
		Labels: []string{in.Say("replicas.disk-recent"), in.Say("replicas.disk-recent-short")}}
	labelled := fill(u.tombstones, last)
	if u.overdue > 0 {
		last.ID, last.Solid = "overdue", true
		last.Labels = []string{in.Say("replicas.disk-held", "n", u.holder),
			in.Say("replicas.disk-held-short", "n", u.holder)}
		isHolder := func(id api.NodeID) bool { return int(id.Local()) == u.holder }
		if !slices.ContainsFunc(u.replicas, isHolder) {
			last.Labels = []string{in.Say("countdown.tombstone-due")}
		}
		labelled = fill(u.overdue, last)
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

// writeInTwoLines breaks a text after its first word. It writes both lines or neither.
func writeInTwoLines(k ui.Kit, b draw.Box, words draw.Words, text string) {
	first, rest, _ := strings.Cut(text, " ")
	words = logview.Fitting(rest, b.W, words)
	upper, lower := b.CutTop(b.H/2, 0)
	if lower.H >= words.Px && logview.Whole(k, lower, words, rest) > 0 {
		logview.Whole(k, upper, words, first)
	}
}
