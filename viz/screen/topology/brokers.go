package topology

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func number[N int | int32 | int64](n N) string { return strconv.FormatInt(int64(n), 10) }

func (s *scene) partNumber(tp api.TP) string {
	return number(s.World.PartNumber(tp.Topic, tp.Partition))
}

// InCluster is the suffix of a topic's, partition's or group's name in a select command.
func InCluster(index int) string {
	if index == 0 {
		return ""
	}
	return "@" + number(index+1)
}

func (s *scene) brokers() {
	s.mirrors()
	for i := range s.World.Clusters {
		s.failureMarks(i)
		s.heading(i)
		for _, b := range cluster.BrokerList(s.World, i) {
			s.broker(b.ID)
		}
	}
}

// heading names a cluster and its partitions.
func (s *scene) heading(index int) {
	id, letter := api.Controller(index), cluster.Letter(index)
	head, name := s.headOf(id).Pad(1, 0), s.in.Say("cluster.name", "letter", letter)
	if !s.tall {
		head.W = max(head.W-6, 0)
	}
	s.Rect(head, draw.Fill(s.T.Card).Edged(s.T.Wood, 1).Round(min(head.H/4, 8)))
	text, words := head.Pad(2, 1), s.T.Words(theme.Body).At(draw.Middle)
	const arrow = 14 // as on the toolbar's buttons that open a menu
	if words.Size(theme.Tiny).Width(name)+arrow <= text.W && !s.in.InSteps {
		s.Icon(ui.Down, draw.P(text.X+arrow-5, text.Mid().Y), 9, s.T.Ink)
		_, text = text.CutLeft(arrow, 0)
	}
	s.label(text, words, name, letter)
	s.target(head, "cluster:"+number(index+1), name)
	for i, tp := range s.shown {
		if p := s.World.Clusters[index].Partition(tp.Topic, tp.Partition); p != nil {
			s.partitionHeading(s.slot(id, i), index, tp, p.Leader != 0)
		}
	}
}

func (s *scene) partitionHeading(b draw.Box, index int, tp api.TP, online bool) {
	name := s.World.PartName(tp.Topic, tp.Partition)
	object := "partition:" + name + InCluster(index)
	s.target(b, object, name)
	words, note := s.T.Data(theme.Body).Bold(), ""
	if m := cluster.MirrorIn(s.World, index, tp.Topic, tp.Partition); m != nil && m.Copy != nil {
		note = m.Copy.State.String()
	}
	if !online {
		words, note = words.In(s.T.Gone.Edge), s.in.Say("cluster.no-leader")
	} else if s.underMinISR(index, tp) {
		words, note = words.In(s.T.Gone.Edge), s.in.Say("cluster.under-min-isr")
	}
	if b.W > 110 && b.H >= draw.TargetMin && s.in.Chrome != view.Plate && !s.in.InSteps {
		var button draw.Box
		button, b = b.CutRight(26, 2)
		s.zoomButton(button, object)
	}
	used := s.label(b.Pad(2, 0), words, name, abbreviated(name), s.partNumber(tp))
	_, rest := b.CutLeft(used, 12)
	_, rest = rest.CutLeft(s.label(rest, s.muted(theme.Body), note), 0)
	s.spare[column{index, tp}] = s.otherDamage(rest)
}

// otherDamage leads to the damaged partitions that are not shown, from the end of a heading's free
// part. It returns what stays free.
func (s *scene) otherDamage(free draw.Box) draw.Box {
	const padding = 12
	hasRoom := len(s.shown) <= 1 && !s.tall
	isTooLow := free.H < draw.TargetMin*2/3
	if !hasRoom || isTooLow || s.in.Name != "" || s.in.InSteps {
		return free
	}
	words := s.T.Words(theme.Body).In(s.T.Gone.Edge).At(draw.Middle)
	for _, tp := range s.DamagedPartitions() {
		name := s.World.PartName(tp.Topic, tp.Partition)
		text := s.in.Say("cluster.also-damaged", "name", name)
		width := words.Width(text) + padding
		if tp == s.shown[0] || width+padding > free.W {
			continue
		}
		var box draw.Box
		box, free = free.CutRight(width, barGap)
		s.Rect(box, draw.Fill(s.T.Card).Edged(s.T.Gone.Edge, 1).Round(6))
		s.label(box.Pad(3, 1), words, text)
		s.Hit(draw.Hit{Box: ui.Target(box), Line: "view damage partition:" + name, Say: text})
	}
	return free
}

// abbreviated shortens orders-1 to o-1, and topic2-0 to t2-0.
func abbreviated(name string) string {
	suffix := max(len(strings.TrimRight(name, "-0123456789")), 1)
	return name[:1] + name[suffix:]
}

// zoomButton is a magnifier that opens a partition's replicas.
func (s *scene) zoomButton(b draw.Box, object string) {
	c, ink, tip := b.Mid(), draw.Edge(s.T.Wood, 1.6), s.in.Say("cluster.open-replicas")
	s.Circle(draw.P(c.X-1, c.Y-1), 6.5, ink)
	s.Line(ink, draw.P(c.X+4, c.Y+4), draw.P(c.X+8, c.Y+8))
	s.Icon(ui.Plus, draw.P(c.X-1, c.Y-1), 7, s.T.Wood)
	s.Hit(draw.Hit{Box: b, Line: "view replicas " + object, Tip: tip, Say: tip})
}

func (s *scene) broker(id api.NodeID) {
	state := node.Condition(s.World, id)
	broker := s.focusing(actor.Broker(s.in, s.World, id)).Telling(s.in.Say(state.Key()))
	states := []node.State{state}
	if state == node.Online && !s.full {
		states = nil
	}
	if s.roleInHead(id) {
		role := s.roleOf(id, s.shown[0])
		states, broker.Leads = append(states, role), role == node.Leader
	}
	broker.Draw(s.Kit, s.nodes[id], s.headOf(id), func(onBroker ui.Kit) {
		s.Kit = onBroker
		s.brokerHead(id, states)
		s.replicas(id)
		s.Kit = s.recordKit
	})
}

// roleInHead reports whether the role of a broker's only replica stands under the broker's name.
func (s *scene) roleInHead(id api.NodeID) bool {
	const threeLines = 44
	hasRoom := s.single() && !s.full && s.nodes[id].H >= threeLines
	return hasRoom && !s.isBystander(id) &&
		cluster.Log(s.World, id, s.shown[0].Topic, s.shown[0].Partition) != nil
}

// brokerHead writes a broker's name, and some states under it.
func (s *scene) brokerHead(id api.NodeID, states []node.State) {
	head, anchor := s.headOf(id).Pad(3, 1), draw.Middle
	if !s.tall {
		_, head = head.CutLeft(head.W/16, 0)
		anchor = draw.Start
	}
	rows := textRows(head, 1+len(states))
	short := s.in.Say("stage.broker-numbers", "list", id.Local())
	name := nodeview.Text{Shape: nodeview.Server,
		Words: s.T.Words(nodeview.NameSize).Bold().At(anchor),
		Forms: []string{s.in.Say("stage.broker", "n", number(id.Local())), short}}
	if name.Write(s.Kit, rows[0]) == 0 && len(short) > 1 { // a user's own ID
		s.label(rows[0], s.T.Words(theme.Tiny).At(anchor), short, "…"+short[len(short)/2:])
	}
	for i, state := range states {
		text := s.stateText(id, state)
		text.Words = text.Words.At(anchor)
		text.Write(s.Kit, rows[1+i])
	}
}

// stateText is a state of a broker or of its replica, in an ink that suits the broker's ground.
func (s *scene) stateText(id api.NodeID, state node.State) nodeview.Text {
	text := state.Text(s.in, s.T.Words(theme.Body))
	if state == node.Leader || state == node.Deposed {
		text.Words = text.Words.Bold()
	}
	if !cluster.Up(s.World, id) {
		text.Words = text.Words.In(s.T.Ink)
	}
	return text
}

// roleOf is a replica's role according to the controller.
func (s *scene) roleOf(id api.NodeID, tp api.TP) node.State {
	status := node.ReplicaOf(s.World, id, tp.Topic, tp.Partition)
	if status.Deposed {
		return node.Deposed
	}
	return status.Role
}

func (s *scene) replicas(id api.NodeID) {
	for i, tp := range s.shown {
		if s.isBystander(id) {
			s.label(s.slot(id, i), s.muted(theme.Body), s.in.Say("cluster.no-replica-here",
				"name", s.World.PartName(tp.Topic, tp.Partition)))
		} else if l := cluster.Log(s.World, id, tp.Topic, tp.Partition); l != nil {
			s.replica(s.slot(id, i), id, tp, l)
		}
	}
}

// replica draws a partition on a broker: its role, unless it only follows, and its records.
func (s *scene) replica(b draw.Box, id api.NodeID, tp api.TP, l *log.Log) {
	p := s.World.Of(id).Partition(tp.Topic, tp.Partition)
	if p == nil || !slices.Contains(p.Replicas, id) {
		return
	}
	r := &replica{id: id, tp: tp, log: l, leads: p.Leader == id,
		object: s.World.PartName(tp.Topic, tp.Partition) + "/" + id.String()}
	state := s.roleOf(id, tp)
	role, ground := s.stateText(id, state), logview.Log{ID: r.object}
	ground.Partition = s.World.PartName(tp.Topic, tp.Partition)
	if !cluster.Up(s.World, id) {
		ground.Role = logview.Offline
	} else if state != node.InSync && !s.roleInHead(id) {
		ground.Edge = state.Tint(s.in).Edge
	}
	if (s.full || state == node.InSync && !s.roleInHead(id)) &&
		s.displaced(id, p.Replicas, p.Leader) {
		preferred := s.in.Say("cluster.preferred", "role", role.Forms[0])
		role.Forms = slices.Insert(role.Forms, 0, preferred)
		s.Diamond(draw.P(b.X+1, b.Y+1), min(b.H/5, 6),
			draw.Fill(s.T.Ink).Edged(s.T.Card, 1).MayCross())
	} else if state == node.InSync && !s.full || s.roleInHead(id) {
		role.Forms = nil
	}
	ground.Draw(s.recordKit, b, func() {
		s.replicaTarget(b, r)
		s.inside(b.Pad(min(b.W/20, 8), min(b.H/20, 7)), r, role)
	})
}

// inside draws a replica's role, watermarks and records.
func (s *scene) inside(inner draw.Box, r *replica, role nodeview.Text) {
	var title, rest, note draw.Box
	pinned := len(s.pinned(r.tp)) > 0
	switch {
	case s.roleInHead(r.id) && pinned && inner.H < singleCaptionedHeight:
		note, inner = inner.CutLeft(min(inner.W/4, 100), 4)
	case s.roleInHead(r.id):
	case pinned && inner.H >= captionedHeight && inner.H < 73 && inner.W >= 400:
		title, inner = inner.CutLeft(76, 8) // the height goes to the words above the records
		rows := textRows(title, 2)
		title, rest = rows[0], rows[1]
	case inner.H < captionedHeight && inner.W >= 330: // the height goes to the records
		title, inner = inner.CutLeft(min(inner.W/4, 170), 8)
		if pinned && title.H >= 28 {
			rows := textRows(title, 2)
			title, note = rows[0], rows[1]
		}
	case inner.H >= 31:
		title, inner = inner.CutTop(min(max(inner.H*0.22, 13), 20), 0)
	}
	used := role.Write(s.Kit, title)
	if rest.Empty() {
		_, rest = title.CutLeft(used, 6)
	}
	w := s.windowIn(inner, r.tp)
	if p := s.records(r, w); p != nil {
		texts, ink := s.wording(p, false)
		words := s.T.Words(theme.Body).Bold().In(ink)
		if s.label(note, words, texts...) == 0 {
			_, rest = rest.CutLeft(s.label(rest, words, texts...), 6)
		}
	}
	if s.full {
		s.watermarks(rest, r.log)
	}
	s.nameWatermark(r, s.nameFirstOffset(r, w, rest))
}

// replicaTarget makes a replica selectable.
func (s *scene) replicaTarget(b draw.Box, r *replica) {
	s.target(b, r.object, s.in.Say("cluster.replica", "name",
		s.World.PartName(r.tp.Topic, r.tp.Partition), "n", cluster.Number(r.id)))
	s.highlight(b, func(sel *view.Selection) bool {
		return sel.Kind == view.SelectBroker && sel.Node == r.id && sel.Topic == r.tp.Topic &&
			sel.Part == r.tp.Partition
	})
}

func (s *scene) watermarks(b draw.Box, l *log.Log) {
	words, hw := s.T.Data(theme.Tiny).In(s.T.Mute).At(draw.End), "HW "+number(l.HW)
	if lso := l.LastStableOffset(); lso < l.HW {
		s.label(b, words.Bold().In(s.T.Gone.Edge), "LSO "+number(lso)+" · "+hw, "LSO "+number(lso))
		return
	}
	s.label(b, words, hw)
}
