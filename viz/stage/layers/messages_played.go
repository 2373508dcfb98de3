package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// A scene's messages follow the events of the step that plays. A leader pushes nothing: a
// follower's Fetch names the offset at which its log ends, and the response brings the records from
// there on. Its next Fetch tells the leader that it has them.

func (f *flow) addPlayedMessages(m *stage.Model) {
	for i := range f.windows {
		e, elapsed := &f.in.Step.Events[i], f.elapsed(i)
		s := f.partitionOf(e)
		if s == nil || f.in.Reduced {
			continue
		}
		_, isRead := view.ReadOf(e)
		switch isPlaying := elapsed > 0 && elapsed < 1; {
		case e.Kind == event.HighWatermarkMoved && f.shows(partWatermarks):
			m.Messages = append(m.Messages, s.confirmingFetches()...)
		case e.Kind == event.Fetched && f.showsFetch(i) && elapsed > 0 && f.progress(i) < 1:
			m.Messages = append(m.Messages, s.playedFetch(i))
		case !isPlaying:
		case f.isJoin(i):
			m.Messages = append(m.Messages, s.joiningFetch(e.Node, elapsed)...)
		case e.Kind == event.ClientAcked && f.shows(partAcks):
			ok := s.sign(i, e.Node, "OK", stage.Good, elapsed)
			ok.From, ok.To, ok.IsResponse = ok.To, ok.From, true
			ok.Say, ok.Names = f.in.Say("cluster.acknowledged"), subject.AnyResponse
			m.Messages = append(m.Messages, ok)
		case f.in.Steps != nil:
		case e.Kind == event.OffsetCommitted && f.shows(partCommits) && elapsed < landsAt:
			m.Messages = append(m.Messages,
				s.sign(i, e.Node, f.in.Say("cluster.commit"), stage.State, elapsed/landsAt))
		case isRead && f.showsFetch(i) && f.cast.isOneBox() && elapsed < readAsksUntil:
			m.Messages = append(m.Messages,
				s.sign(i, e.Node, "Fetch", stage.Traffic, elapsed/readAsksUntil))
		}
	}
}

// partitionOf finds that of an event among those on stage, or returns nil.
func (f *flow) partitionOf(e *event.Event) *partition {
	at := f.in.After.ClusterOf(e.Node)
	for _, s := range f.partitions {
		if s.tp() == partitionOf(e) && s.at == at {
			return s
		}
	}
	return nil
}

// sign is a word on its way from a client to the leader, for the step's event with an index.
func (s *partition) sign(index int, client api.NodeID, word string, tone stage.Tone,
	done float32) stage.Message {
	return stage.Message{Shape: stage.Parcel, ID: "message-" + number(index), Label: word,
		Short: word, Say: word, Tone: tone, From: s.flow.endOf(client), To: s.flow.hostOf(s.leader),
		Partition: s.index, Done: theme.InOut(done)}
}

// hostOf is the ID of the host that has a broker's logs.
func (f *flow) hostOf(id api.NodeID) string {
	if f.cast.isOneBox() {
		return f.cast.seats[0].names[0]
	}
	return id.String()
}

// fetch is a follower's request that has come some of the way to its leader. A running cluster's
// rows have buttons, and so no room for its card.
func (s *partition) fetch(follower api.NodeID, offset int64, done float32) stage.Message {
	m := stage.Message{Shape: stage.Fetch, ID: "fetch>" + s.name() + "/" + follower.String(),
		Say: s.in.Say("flow.fetch-from", "n", offset), From: follower.String(),
		To: s.leader.String(), Beside: follower.String(), Partition: s.index, Offset: offset,
		Done: done}
	if s.flow.live == nil {
		m.Lines = fetchLines(offset)
	}
	return m
}

// joiningFetch is the one from which the leader learns that a follower has caught up.
func (s *partition) joiningFetch(follower api.NodeID, elapsed float32) []stage.Message {
	own, led := cluster.Log(s.in.After, follower, s.topic, s.part), s.leaderLog()
	if own == nil || led == nil {
		return nil
	}
	m := s.fetch(follower, own.EndOffset, theme.Phase(elapsed, 0, joinAsksUntil))
	m.Finding[1] = []string{s.in.Say("flow.caught-up", "n", cluster.Number(follower)),
		s.in.Say("flow.caught-up-short")}
	if own.EndOffset == led.EndOffset { // or else it has only reached the high watermark
		m.Finding[0] = []string{s.in.Say("flow.nothing-left")}
	}
	return []stage.Message{m}
}

func fetchLines(offset int64) []string { return []string{"Fetch", "offset " + number(offset)} }

// playedFetch is the request for the copy that an event makes, and then its response. A follower
// that had caught up has sent the request before this step, and it has waited at the leader since.
func (s *partition) playedFetch(index int) stage.Message {
	f, e := s.flow, &s.in.Step.Events[index]
	m := s.fetch(e.Node, e.From, theme.Phase(f.elapsed(index), 0, asksUntil))
	isCopy := func(other event.Event) bool { return other.Kind == e.Kind && other.Node == e.Node }
	hasArrived := func(m *network.Message) bool {
		return m.Request.Kind == api.Fetch &&
			(m.Answer && m.To == e.Node || m.Arrived && m.From == e.Node)
	}
	if done := f.progress(index); done > 0 {
		m.ID, m.Say = "fetched>"+s.name()+"/"+m.From, ""
		m.From, m.To, m.IsResponse, m.Done = m.To, m.From, true, done
	} else if slices.ContainsFunc(cluster.MessageList(s.in.Before), hasArrived) &&
		!slices.ContainsFunc(s.in.Step.Events[:index], isCopy) {
		m.Done = 1
	}
	return m
}

// confirmingFetches are those whose arrival moves the high watermark in this step.
func (s *partition) confirmingFetches() (list []stage.Message) {
	if s.in.Beat.Fly == 0 || s.in.Steps != nil {
		return nil
	}
	later := cluster.Fetches(s.in.After, s.topic, s.part)
	for _, m := range cluster.Fetches(s.in.Before, s.topic, s.part) {
		if !m.Answer && !cluster.Travels(later, m.ID) {
			list = append(list, s.fetch(m.Follower, m.Offset, s.in.Beat.Passed(s.in.Phase)))
		}
	}
	return list
}
