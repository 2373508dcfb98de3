package layers

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The layer of replication: the watermarks, what is not flushed, what producers were told, and the
// fetches and cut links between the replicas.

var (
	watermarkRow = stage.Row{Name: partWatermarks, Shape: stage.Flags, Rank: -20,
		Keep: stage.KeepLines}
	unflushedRow = stage.Row{Name: partPageCache, Shape: stage.Bars, Rank: 20,
		Keep: stage.KeepDetail}
)

func (b *draft) addReplication() {
	l := b.lane
	if b.showsWatermarks(l) {
		lines := b.row.Watermarks(b.isTransactional)
		if b.isCloseUp() { // only where consumers stop
			lines = lines[:min(len(lines), 1)]
		}
		b.row.ExplainWatermarks(lines)
		b.add(watermarkRow, marks(lines)...)
	} else if b.in.Bare && b.mayFetchGap(l) {
		room := watermarkRow
		room.IsForNarrow = true
		b.add(room)
	}
	if b.hasUnflushed(l) {
		b.add(unflushedRow, stage.Span{Look: stage.Rail, Tone: stage.Waiting,
			Tag:  stage.Tag{ID: partPageCache, Names: stage.PartName(partPageCache)},
			From: stage.At(l.Now.RecoveryPoint), To: stage.At(l.Now.EndOffset),
			Labels: []string{b.in.Say("legend.unflushed"), b.in.Say("replicas.page-cache")},
			Legend: inLegend(view.SymbolUnflushed)})
	}
}

// marks gives shapes of one kind the type of a row's marks.
func marks[M stage.Mark](shapes []M) (list []stage.Mark) {
	for _, shape := range shapes {
		list = append(list, shape)
	}
	return list
}

// hasUnflushed reports whether to mark a replica's records above its recovery point. Unasked, that
// is done only once records have been lost.
func (s *partition) hasUnflushed(l *lane) bool {
	parts := &s.in.Cue.Parts
	return parts.ShowsHere(partPageCache) && parts.ShowsIf(partPageCache, len(s.lost) > 0) &&
		l.Now.RecoveryPoint < l.Now.EndOffset && l.state != down
}

func (s *partition) addReplication(m *stage.Model) {
	s.addAcks(&m.Partitions[s.index])
	hasCuts, parts := s.addCuts(m), &s.in.Cue.Parts
	if !hasCuts && !parts.Shows(partFetches) {
		return
	}
	gap := stage.Row{Name: partFetches, Shape: stage.Wire, Keep: stage.KeepWires, Named: hasCuts}
	if hasCuts || parts.Wants(partFetches) {
		gap.Keep = stage.KeepNamedWires
	}
	m.Gaps = append(m.Gaps, gap)
	if parts.Shows(partFetches) && !s.in.InSteps && s.columns != nil {
		s.addFetches(m)
	}
}

// addCuts names each cut link once: on a follower, or else on the lower of its hosts. It reports
// whether there is any.
func (s *partition) addCuts(m *stage.Model) (hasCuts bool) {
	leader := s.leader
	if s.isOneOfMany {
		leader = 0
	}
	for i := range s.seats {
		var cuts []network.Cut
		for _, id := range s.seats[i].nodes {
			for _, peer := range cluster.CutFrom(s.in.After, id) {
				j := slices.IndexFunc(s.seats,
					func(x seat) bool { return slices.Contains(x.nodes, peer) })
				if j < 0 || peer == leader || id != leader && (j < i || j == i && peer < id) {
					cuts = append(cuts, network.Cut{A: id, B: peer})
				}
				hasCuts = true
			}
		}
		if cuts != nil {
			m.Hosts[i].Cut = stage.Text{ID: "cut " + m.Hosts[i].ID, Tone: stage.Bad, IsBold: true,
				Forms: cutForms(s.in, cuts)}
		}
	}
	return hasCuts
}

// cutForms name some cut links, the fullest form first. An end that all of them share stands once.
func cutForms(in *view.Input, cuts []network.Cut) []string {
	var links []string
	for _, cut := range cuts {
		links = append(links, nodeName(in, cut.A)+" – "+nodeName(in, cut.B))
	}
	ends := strings.Join(links, "; ")
	for _, shared := range []api.NodeID{cuts[0].A, cuts[0].B} {
		var numbers []string
		for _, cut := range cuts {
			if peer := cut.A + cut.B - shared; (cut.A == shared || cut.B == shared) &&
				peer.IsBroker() {
				numbers = append(numbers, number(peer.Local()))
			}
		}
		if len(cuts) > 1 && len(numbers) == len(cuts) {
			ends = nodeName(in, shared) + " – " +
				in.Say("replicas.brokers", "list", strings.Join(numbers, ", "))
		}
	}
	return []string{in.Say("link.cut") + ": " + ends, ends, in.Say("link.cut")}
}

// addFetches has what followers and their leader say to each other: a follower asks from where its
// log ends, which tells the leader that it has everything below, and the response brings records
// and the high watermark.
func (s *partition) addFetches(m *stage.Model) {
	for i := range s.seats {
		l, follower, leader := s.laneIn(&s.seats[i]), m.Hosts[i].ID, s.hostOf(s.leader)
		if l == nil || leader == "" || leader == follower {
			continue
		}
		list := logrow.Fetches(s.in, s.fetches(s.in.Before, l), s.fetches(s.in.After, l))
		for j, news := 0, s.news(l); j < len(news) && s.in.Phase < 1; j++ {
			p := theme.Phase(s.in.Phase, news[j].win.From, news[j].win.To)
			list = append(list, logrow.FetchOf(s.in, &news[j].Fetch, p, min(1, 4*(1-p), 8*p)))
		}
		for _, f := range list {
			f.From, f.To, f.Beside, f.Partition = follower, leader, follower, s.index
			if f.IsResponse {
				f.From, f.To = leader, follower
			}
			m.Messages = append(m.Messages, f.Message)
		}
	}
}

// showsWatermarks reports whether a lane's watermarks say something: the leader's do, and those of
// a follower that has an open transaction of its own, or whose HW the stop is about.
func (s *partition) showsWatermarks(l *lane) bool {
	parts, leader := &s.in.Cue.Parts, s.leading()
	switch {
	case !parts.Shows(partWatermarks):
		return false
	case leader == nil || l == leader:
		return l == leader
	case s.isCloseUp() && s.isTransactional: // their LSOs are compared
		return true
	}
	open := l.After.LastStableOffset() < l.After.HW
	hasOtherLSO := open && l.After.LastStableOffset() != leader.After.LastStableOffset()
	showsOwnLSO := hasOtherLSO || open && parts.ShowsHere(partWatermarks)
	return showsOwnLSO ||
		parts.Shows(partFetches) && parts.Wants(partWatermarks) && !l.state.Halted()
}

// mayFetchGap reports whether a replica may return to ask for a record that has been removed. The
// label of that fetch stands over its log.
func (s *partition) mayFetchGap(l *lane) bool {
	return l.state == down && l.After.Config.Compact && (l.agreed == nil || s.isTransactional)
}

func nodeName(in *view.Input, node api.NodeID) string {
	switch {
	case node.IsController():
		return in.Say("link.controller")
	case node.IsBroker():
		return in.Say("stage.broker", "n", cluster.Number(node))
	}
	return in.After.Name(node)
}

func (s *partition) fetches(w *cluster.World, l *lane) []cluster.Fetch {
	var out []cluster.Fetch
	follower, leader := l.After, s.lanes[max(s.laneAt(s.leader), 0)].After
	if w == s.in.Before { // a message is news until the end of the step in which it arrives
		follower, leader = l.Before, s.lanes[max(s.laneAt(s.leader), 0)].Before
	}
	for _, f := range cluster.Fetches(w, s.topic, s.part) {
		news := f.Last >= 0 || f.HW > follower.HW
		if !f.Answer { // it tells the leader of records that it does not know to be copied
			news = f.Offset > leader.HW
		}
		if news && f.Follower == l.Node && f.Leader == s.leader {
			out = append(out, f)
		}
	}
	return out
}

// news is an answer that came and went between the two worlds of a step, and when it was on its
// way.
type news struct {
	cluster.Fetch
	win story.Window
}

// news are the answers that have brought a follower records, or a new high watermark, in a step in
// which more than one message went.
func (s *partition) news(l *lane) []news {
	if s.in.Step.Cause.Kind == event.CauseMessage {
		return nil // it was on the wire before
	}
	var out []news
	for i, w := range s.play.Wins {
		if e := &s.in.Step.Events[i]; e.Kind == event.Fetched && l.About(e) {
			out = append(out, news{cluster.Fetch{Answer: true, Offset: e.From, Last: e.To, HW: -1},
				story.Window{From: w.From - 0.12, To: w.From + 0.04}})
		}
	}
	if len(out) == 0 && l.After.HW > l.Before.HW {
		out = append(out, news{cluster.Fetch{Answer: true, Offset: -1, Last: -1, HW: l.After.HW},
			story.Window{From: 0.1, To: 0.6}})
	}
	return out
}
