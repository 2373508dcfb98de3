package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// leadersOnly reports whether a lesson hides the followers, so that each partition is one row.
func (s *scene) leadersOnly() bool {
	cue := &s.in.Cue
	return s.hides(view.Followers) && len(cue.End.Clusters) == 1 &&
		len(Partitions(cue.End)) <= 6
}

// hides reports whether a lesson hides a part of the picture.
func (s *scene) hides(part view.Detail) bool { return s.in.Cue.DetailsOff&part != 0 }

// placeRows gives each partition of the next stop a row, so that a new one moves nothing.
func (s *scene) placeRows(area draw.Box) {
	s.shown = Partitions(s.in.Cue.End)
	pitch := min(area.H/float32(max(len(s.shown), 1)), 150)
	area = area.Pad(0, (area.H-pitch*float32(len(s.shown)))/2)
	s.rows = []draw.Box{}
	for range s.shown {
		var row draw.Box
		row, area = area.CutTop(pitch, 0)
		s.rows = append(s.rows, row)
	}
}

// through makes links and requests for a partition end at its row, which stands for its leader.
func (s *scene) through(broker api.NodeID, tp api.TP) {
	if i := slices.Index(s.shown, tp); s.rows != nil && i >= 0 {
		s.nodes[broker], _ = s.rowParts(i)
	}
}

// rowParts divides a row into the leader's log and the pointers under it.
func (s *scene) rowParts(i int) (track, pointers draw.Box) {
	row := s.rows[i]
	pointers, track = row.CutBottom(min(row.H*0.24, 30), 0)
	if pointers.H = min(pointers.H, 14+row.H/24); pointers.H < 13 {
		return row.Pad(0, 1), draw.Box{}
	}
	return track, pointers
}

// leaders draws each partition as its leader's log, with the consumers under it.
func (s *scene) leaders() {
	longest := int64(2)
	for _, tp := range s.shown {
		longest = max(longest, endOffset(s.in.Cue.End, tp))
	}
	for i, tp := range s.shown {
		p := s.World.Clusters[0].Partition(tp.Topic, tp.Partition)
		if p == nil {
			continue
		}
		track, pointers := s.rowParts(i)
		head, cells := track.CutLeft(min(track.W*0.22, 130), 2)
		name := s.World.PartName(tp.Topic, tp.Partition)
		lines := textRows(head.Pad(5, 1), 2)
		if s.hides(view.PartitionNames) {
			s.label(head.Pad(9, 1), s.T.Words(theme.Lead).Bold(), s.in.Say("cluster.log"))
		} else {
			s.label(lines[0], s.T.Data(theme.Lead).Bold(), name, abbreviated(name))
		}
		l := cluster.Log(s.World, p.Leader, tp.Topic, tp.Partition)
		if l == nil {
			logview.Track(s.Kit, track, logview.Offline)
			s.label(lines[1], s.T.Words(theme.Small).In(s.T.Gone.Edge),
				s.in.Say("cluster.no-leader"))
			s.target(track, "partition:"+name, name)
			continue
		}
		logview.Track(s.Kit, track, logview.Follower)
		r := &replica{id: p.Leader, tp: tp, log: l, leads: true,
			object: name + "/" + p.Leader.String()}
		s.replicaTarget(track, r)
		broker := s.in.Say("stage.broker", "n", cluster.Number(p.Leader))
		if !s.hides(view.BrokerNames) {
			var bottom draw.Box
			head, bottom = head.CutTop(head.H/2, 0)
			s.label(lines[1], s.muted(theme.Small), broker)
			s.target(bottom, p.Leader.String(), broker)
		}
		s.target(head, "partition:"+name, name)
		cells = cells.Pad(2, 2)
		w := &window{box: cells, pointers: pointers,
			count: max(min(longest+2, int64(cells.W/44)), int64(cells.W/120), 1)}
		if cells.H >= 38 {
			w.ruler = min(cells.H/4+1, 17)
		}
		s.records(r, w)
		s.owners(r, w)
	}
}

// owners says, in the free part of a row, why the partition's consumer does not read it.
func (s *scene) owners(r *replica, w *window) {
	end, _ := w.at(w.placeOf(r.log.EndOffset))
	free := draw.B(end.X+6, w.box.Y, w.box.Right()-end.X-8, w.box.H)
	for _, p := range s.progressIn(0, r.tp) {
		name, state, tone := "", s.in.Say("cluster.unassigned"), view.ToneWait
		if i := slices.IndexFunc(s.World.Members, func(m world.Member) bool {
			return m.ID == p.Owner
		}); i >= 0 {
			name = s.World.Members[i].Name
			state, tone = MemberState(s.World, &s.World.Members[i])
			state = s.in.Say(state)
		}
		if tone == view.ToneLive || tone == view.ToneWait && p.Position >= p.End {
			continue
		}
		words, lines := s.T.Words(theme.Body).Bold().In(s.in.Pair(tone).Edge), textRows(free, 2)
		if name == "" || lines[1].Empty() {
			s.label(free, words, state)
		} else {
			s.label(lines[0], words, s.in.Say("cluster.owner", "name", name), name)
			s.label(lines[1], words, state)
		}
		return
	}
	for _, x := range slices.Backward(s.Damage) {
		if x.TP == r.tp && x.Kind == "reread" {
			s.label(free, s.T.Words(theme.Body).Bold().In(s.T.Wait.Edge),
				s.in.Say("cluster.twice", "from", x.From, "to", x.To-1), s.in.Say("legend.reread"))
			return
		}
	}
}

// rowLinks joins each row to the producers and to its owners. A phone has no room for links.
func (s *scene) rowLinks() {
	for _, tp := range s.shown {
		p := s.World.Clusters[0].Partition(tp.Topic, tp.Partition)
		if p == nil || p.Leader == 0 {
			continue
		}
		s.through(p.Leader, tp)
		var clients []api.NodeID
		for _, producer := range s.World.Producers {
			clients = append(clients, producer.ID)
		}
		for _, x := range s.progressIn(0, tp) {
			clients = append(clients, x.Owner)
		}
		for _, id := range clients {
			if cut := cluster.Cut(s.World, id, p.Leader); cut || !s.tall {
				s.link(id, p.Leader, cut)
			}
		}
	}
}
