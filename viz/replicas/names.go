package replicas

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
)

// label names a seat's brokers, with their state and what is wrong with them.
func (s *scene) label(seat *seat) nodeview.Label {
	l := s.laneIn(seat)
	var replicas []node.Replica
	for _, id := range seat.nodes {
		status := node.Replica{ID: id}
		if i := s.laneAt(id); i >= 0 {
			status = s.lanes[i].status
		} else if s.isOffline(seat) {
			status.Condition = node.Offline
		}
		replicas = append(replicas, status)
	}
	label := node.Merged(s.in, replicas, nodeview.NameSize)
	if l != nil {
		label.Note = s.remark(l)
	} else if !s.isOffline(seat) {
		label.State = nil
	}
	if l != nil && l.state == leads && slices.Contains(s.in.Cue.Parts.Hidden, partLeader) {
		label.State = nil
	}
	if !cluster.HasBroker(s.in.After, seat.nodes[0]) {
		label.Target, label.Others = nodeview.Target{}, nil
	}
	return label
}

// remark is what a replica's state leaves unsaid. Only compaction makes an outage's length matter.
func (s *scene) remark(l *lane) nodeview.Text {
	if l.state == down && !l.After.Config.Compact && !s.in.Cue.Subject.HasAll() {
		return nodeview.Text{}
	}
	if l.state == paused && s.in.Cue.Scene.Control != "" { // its slider tells the time
		return nodeview.Text{}
	}
	if l.status.Condition == node.Online && !l.deposed && len(l.stale) > 0 &&
		s.in.Outage(l.Node) != "" {
		return nodeview.Text{Forms: []string{s.in.Say("replicas.was-offline")},
			Words: s.T.Words(theme.Body)}
	}
	start := s.in.Cue.Start
	wasDown := start != nil && cluster.HasBroker(start, l.Node) && !cluster.Up(start, l.Node)
	if l.status.Condition == node.Online && wasDown && s.showsCleaner() {
		return nodeview.Text{Forms: []string{s.in.Say("replicas.back")},
			Words: s.T.Words(theme.Body).Bold().In(s.T.Live.Edge)}
	}
	return l.status.Remark(s.in, theme.Body)
}

func sentenceOf(label nodeview.Label) string {
	state := strings.Trim(cmp.Or(label.State...)+", "+cmp.Or(label.Note.Forms...), ", ")
	if state == "" {
		return label.Name
	}
	return label.Name + " (" + state + ")"
}

// drawName draws the label beside the log or above it, and returns what it leaves of its row.
func (b *broker) drawName(label nodeview.Label) (rest draw.Box) {
	const memoryLine, fourLines = 16, 76
	if b.isOffline(b.seat) {
		label.Shape = nodeview.Server // the ground is dark
		label.Note.Words = label.Note.Words.In(b.words.T.Ink)
	}
	head, memory := b.headBox(b.seat), b.memory(b.lane, b.words.T)
	if memory.Forms != nil && (b.side == 0 || b.seat.box.H < fourLines) {
		label.Note.Forms = nil
	}
	switch {
	case b.side > 0:
		side, _ := b.seat.box.Pad(b.edge(), 1.5).CutLeft(b.side-sideGap/2, 0)
		rest = label.Beside(b.words, side, b.logBox(b.seat).Mid().Y, b.nameLines+memoryLine/3)
		rest.H = min(rest.H, memoryLine)
	case b.seat.hasOutcomeRow():
		side, _ := head.CutLeft(nameColumn, 0)
		rest = label.Beside(b.words, side, side.Y, 0)
		rest.H = min(rest.H, memoryLine)
	case head.H >= textRow:
		if b.hasReports() { // the report takes their place
			label.Note.Forms, label.Shape = nil, nodeview.NoShape
		}
		head.H = min(head.H, flagRow)
		rest = label.Above(b.words, head)
	}
	if memory.Forms != nil && (b.side > 0 || !b.hasReports()) {
		logview.Note(b.words, "producer epoch", rest, func() { memory.Write(b.words, rest) })
	}
	return rest
}
