package layers

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of sites: their headings and zones, what splits them, and the mirrors between them.

func (f *flow) addDividers(m *stage.Model) {
	switch {
	case f.isWhole:
		for i := range m.Hosts {
			m.Hosts[i].Above = f.dividersAbove(i)
		}
	case f.live != nil && f.cast.lane < stage.AttemptsLane, f.live == nil && f.names(partISR):
		m.Hosts[0].Above = []stage.Divider{f.heading()}
	}
}

// heading names a game's only topic, or each of its partitions. In a game about acks, or where it
// is asked for, it has the size of the ISR and the minimum.
func (f *flow) heading() (heading stage.Divider) {
	for _, s := range f.partitions[:min(len(f.partitions), f.cast.partitionColumns())] {
		var text stage.Text
		p, logs := s.state(), s.logs()
		if f.names(partAcks) && len(logs) > 1 || f.names(partISR) && len(logs) > 0 {
			least := p.MinISR(logs[0].lane.After.Config)
			text = stage.Text{ID: "isr", Tone: stage.Muted, IsBold: len(p.ISR) < least,
				Forms: []string{f.in.Say("machine.isr", "n", len(p.ISR), "least", least)}}
		}
		if text.IsBold {
			text.Tone = stage.Bad
		} else if text.Forms == nil {
			text.Tone = stage.Muted
		}
		if f.cast.isAbreast && len(logs) > 0 {
			text.ID = s.name()
			text.Forms = []string{strings.Join(append([]string{text.ID}, text.Forms...), " · "),
				text.ID + " · ISR " + number(len(p.ISR)), text.ID}
		}
		text.Names = stage.PartName(text.ID)
		heading.Columns = append(heading.Columns, stage.Caption{Name: text})
	}
	switch {
	case f.live == nil || len(f.cast.partitions) > 1 || len(f.logs) == 0 || f.shows(partPartitions):
	case f.cast.isOneBox(): // records arrive at the right
		heading.Columns[0].Name = f.topicName()
		heading.Columns[0].Name.Anchor = draw.Start
	default:
		heading.End = f.topicName()
	}
	return heading
}

func rackOf(w *world.World, id api.NodeID) string {
	for _, b := range cluster.BrokerList(w, id.Cluster()) {
		if b.ID == id {
			return b.Rack
		}
	}
	return ""
}

// dividersAbove lists those of a seat in a whole cluster, from the top.
func (f *flow) dividersAbove(index int) (list []stage.Divider) {
	id := f.cast.seats[index].nodes[0]
	at := id.Cluster()
	if at >= len(f.World.Clusters) {
		return nil
	}
	var previous api.NodeID
	if index > 0 && f.cast.seats[index-1].nodes[0].Cluster() == at {
		previous = f.cast.seats[index-1].nodes[0]
	} else {
		list = f.siteDividers(at)
	}
	// If all brokers are split off, the line parts them from the controller.
	far := f.World.Clusters[at].Split
	isSplit := slices.Contains(far, id) != slices.Contains(far, previous) &&
		(previous != 0 || len(far) == len(cluster.BrokerList(f.World, at)))
	if isSplit {
		list = append(list, stage.Divider{Kind: stage.Break, Text: stage.Text{Tone: stage.Bad,
			Forms: []string{f.in.Say("object.split")}, IsBold: true,
			Line: "select split:" + number(at+1)}})
	}
	if cuts := f.cutsBetween(previous, id); cuts != nil {
		list = append(list, f.cutDivider(cuts))
	}
	rack := rackOf(f.World, id)
	if rack != "" && (previous == 0 || rackOf(f.World, previous) != rack) {
		list = append(list, f.zone(index, rack))
	}
	return list
}

// siteDividers begin a cluster: its mirror, the cut to the cluster before, its lost quorum, and its
// heading.
func (f *flow) siteDividers(at int) (list []stage.Divider) {
	w := f.World
	if m := f.mirrorAt(at); m != nil {
		arrow := stage.Divider{Kind: stage.Downward,
			Text: stage.Text{Forms: f.mirrorLabels(m), Tone: stage.State, IsBold: true}}
		if m.Source > m.Target {
			arrow.Kind = stage.Upward
		}
		if m.Stopped {
			arrow.Text.Tone = stage.Muted
		}
		list = append(list, arrow)
	}
	for _, cut := range cluster.CutList(w) {
		a, b := w.ClusterOf(cut.A), w.ClusterOf(cut.B)
		if a != b && max(a, b) == at && !cut.A.IsClient() && !cut.B.IsClient() {
			between := f.cutDivider([]network.Cut{cut}) // it stands for many links
			between.Text.Forms = []string{f.in.Say("link.cut")}
			list = append(list, between)
			break
		}
	}
	if w.Clusters[at].Controller.NoQuorum {
		name := f.in.Say("cluster.no-quorum")
		list = append(list, stage.Divider{Kind: stage.Banner, Text: stage.Text{Tone: stage.Bad,
			IsBold: true, Line: "select quorum:" + number(at+1), Say: name, Forms: []string{
				f.in.Say("cluster.no-quorum-long"), name, f.in.Say("cluster.no-quorum-short")}}})
	}
	letter := cluster.Letter(at)
	heading := stage.Divider{Columns: make([]stage.Caption, f.cast.partitionColumns()),
		Text: stage.Text{Forms: []string{f.in.Say("cluster.name", "letter", letter), letter},
			Line: "select cluster:" + number(at+1)}}
	for _, row := range f.cast.rows {
		if tp := row.choices[0]; row.cluster == at && w.Clusters[at].Partition(tp.Topic,
			tp.Partition) != nil {
			heading.Columns[row.column] = f.caption(at, tp)
		}
	}
	return append(list, heading)
}

func (f *flow) caption(at int, tp api.TP) stage.Caption {
	w, name := f.World, f.World.PartName(tp.Topic, tp.Partition)
	object, part := "partition:"+name+cluster.InCluster(at), number(w.PartNumber(tp.Topic,
		tp.Partition))
	topic := []rune(cluster.TopicName(w, tp.Topic))
	c := stage.Caption{Name: stage.Text{IsData: true, IsBold: true, Line: "select " + object,
		Forms: []string{name, string(topic[:min(len(topic), 3)]) + "…-" + part, part}}}
	mirror := cluster.MirrorIn(w, at, tp.Topic, tp.Partition)
	switch lost := f.lostIn(at, tp); {
	case w.Clusters[at].Partition(tp.Topic, tp.Partition).Leader == 0:
		c.Name.Tone, c.Note = stage.Bad, say(stage.Bad, f.in.Say("cluster.no-leader"))
	case f.underMinISR(at, tp):
		c.Name.Tone, c.Note = stage.Bad, say(stage.Bad, f.in.Say("cluster.under-min-isr"))
	case lost > 0:
		c.Note = say(stage.Bad, f.in.Say("damage.mark.lost")+": "+number(lost))
	case mirror != nil && mirror.Copy != nil:
		c.Note = say(stage.Muted, mirror.Copy.State.String())
	}
	if f.in.Chrome != view.Plate && !f.in.InSteps {
		tip := f.in.Say("cluster.open-replicas")
		c.Zoom = stage.Text{Line: "view replicas " + object, Tip: tip, Say: tip}
	}
	return c
}

func (f *flow) zone(index int, rack string) stage.Divider {
	at := f.cast.seats[index].nodes[0].Cluster()
	zone := stage.Divider{Kind: stage.Zone, Text: stage.Text{Tone: stage.Bad, IsBold: true,
		Forms: []string{f.in.Say("object.zone", "name", rack), rack},
		Line:  "select zone:" + rack + cluster.InCluster(at)}}
	for _, seat := range f.cast.seats[index:] {
		if id := seat.nodes[0]; id.Cluster() != at || rackOf(f.World, id) != rack {
			break
		} else if cluster.Up(f.World, id) {
			zone.Text.Tone = stage.State
		}
		zone.Hosts++
	}
	return zone
}

// cutsBetween lists the cut links that are told between a broker and the one above it. A link is
// told next to the end that has lost more of them, so that an isolated broker has one line.
func (f *flow) cutsBetween(above, id api.NodeID) (cuts []network.Cut) {
	far := f.World.Of(id).Split
	inside := slices.DeleteFunc(slices.Clone(cluster.CutList(f.World)), func(c network.Cut) bool {
		return c.A.IsClient() || c.B.IsClient() || f.World.ClusterOf(c.A) != id.Cluster() ||
			f.World.ClusterOf(c.B) != id.Cluster() ||
			slices.Contains(far, c.A) != slices.Contains(far, c.B) // the split stands for it
	})
	lostBy := func(end api.NodeID) (count int) {
		for _, cut := range inside {
			if cut.A == end || cut.B == end {
				count++
			}
		}
		return count
	}
	for _, cut := range inside {
		upper, lower := cut.A, cut.B
		if f.seatIndex(upper) > f.seatIndex(lower) {
			upper, lower = lower, upper
		}
		isUnderUpper := !upper.IsController() && lostBy(upper) > lostBy(lower)
		if isUnderUpper && upper == above || !isUnderUpper && lower == id {
			cuts = append(cuts, cut)
		}
	}
	return cuts
}

// seatIndex is -1 for a controller.
func (f *flow) seatIndex(id api.NodeID) int {
	return slices.IndexFunc(f.cast.seats, func(s seat) bool { return s.nodes[0] == id })
}

func (f *flow) cutDivider(cuts []network.Cut) stage.Divider {
	text := f.linkTarget(cuts[0].A, cuts[0].B)
	text.Forms, text.Tone, text.IsBold = cutForms(f.in, cuts), stage.Bad, true
	return stage.Divider{Kind: stage.Break, Text: text}
}

// linkTarget has the command that selects the link between two nodes.
func (f *flow) linkTarget(from, to api.NodeID) stage.Text {
	first, second := f.World.Name(from), f.World.Name(to)
	return stage.Text{Line: "select link:" + first + "/" + second,
		Say: f.in.Say("cluster.link", "from", first, "to", second)}
}

// mirrorAt returns what joins a cluster to an earlier one, or nil. Of several, it is the one whose
// clusters differ most.
func (f *flow) mirrorAt(index int) (found *world.Mirroring) {
	trouble := func(m *world.Mirroring) int64 {
		const usualLag = 5 // so that the label does not flicker between two healthy ones
		return max(m.Lag, usualLag) + m.StrandedInSource + m.StrandedInTarget
	}
	for i := range f.mirroring {
		m := &f.mirroring[i]
		if max(m.Source, m.Target) == index && (found == nil || trouble(m) > trouble(found)) {
			found = m
		}
	}
	return found
}

// mirrorLabels returns the texts of an arrow between clusters, longest first.
func (f *flow) mirrorLabels(m *world.Mirroring) []string {
	name, state := "cluster.mirror", f.in.Say("cluster.lag-of", "n", m.Lag)
	if m.MirrorMaker {
		name = "cluster.maker"
	}
	only := func(site int, n int64) string {
		if n == 0 {
			return ""
		}
		return " · " + f.in.Say("cluster.only-in", "cluster", cluster.Letter(site), "n", n)
	}
	difference := only(m.Target, m.OnlyInTarget)
	if m.Stopped {
		state = f.in.Say("cluster.mirror-stopped")
		difference = only(m.Source, m.OnlyInSource) + difference
	}
	title := f.in.Say(name, "from", cluster.Letter(m.Source), "to", cluster.Letter(m.Target))
	return []string{title + " · " + state + difference, state + difference, state}
}
