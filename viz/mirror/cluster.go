package mirror

import (
	"cmp"
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func (s *scene) clusterName(index int) string {
	return s.in.Say("mirror.cluster", "n", cluster.Letter(index))
}

// clusterObject is the name of a cluster in a select command, and the ID of its group.
func clusterObject(index int) string { return fmt.Sprint("cluster:", index+1) }

// actor is the box of a cluster. Its edge tells the outcome of some owners.
func (s *scene) actor(index int, owners ...string) nodeview.Actor {
	actor := nodeview.Actor{ID: clusterObject(index), Say: s.clusterName(index), Broker: true}
	if tone, judged := s.in.OutcomeTone(owners...); judged {
		actor.Edge = verdict.Ink(s.T, tone)
	}
	return actor
}

// drawSeat draws the box of a lane's cluster with its outcome, around some content. That gets the
// kit for words on the box, which is dark while the partition is offline there.
func (s *scene) drawSeat(l *lane, b draw.Box, seat int, content func(words ui.Kit)) {
	owners := s.room.seats[seat].owners
	actor := s.actor(l.at, owners...)
	if role, _ := s.role(l); l.made {
		actor.Say += ", " + role
		actor.Down = !l.up
	}
	actor.Draw(s.Kit, b, func(words ui.Kit) {
		content(words)
		s.in.DrawOutcome(words, s.room.outcomeBox(seat), owners...)
	})
}

// drawCluster draws a cluster with its log of the partition.
func (s *scene) drawCluster(l *lane) {
	y := s.room
	s.drawSeat(l, y.seats[l.at].box, l.at, func(words ui.Kit) {
		s.drawLabel(words, s.label(l), l.at)
		if offsets := y.seats[l.at].row(rowOffsets); !offsets.Empty() {
			s.ruler(words, offsets)
		}
		row, under := s.rowOf(l, y.overLog(l.at, partRecords)), y.overLog(l.at, partEpochs)
		if !l.made {
			s.noTopic("no-topic", row.Ground())
			return
		}
		s.log(l, row)
		s.flags(l, row, y.overLog(l.at, partWatermarks))
		if s.selectsRecord() {
			s.bytes(l, under)
		} else if !s.losses(l, row.Box, under) && s.showsEpochs() {
			row.DrawEpochs(under, cmp.Or(s.ends, &ended{}).Offset)
		}
		if s.in.Cue.Parts.Shows(partPositions) {
			row.Kit = words
			_, pointers := y.overLog(l.at, partPositions).CutLeft(partsApart, 0)
			row.DrawReaders(pointers)
		}
	})
}

// label is that of a cluster. Its tooltip says who leads the partition there.
func (s *scene) label(l *lane) nodeview.Label {
	label := nodeview.Label{Name: s.clusterName(l.at), Px: nodeview.NameSize,
		Shape: nodeview.Server}
	if !l.made {
		return label
	}
	role, tint := s.role(l)
	q := &s.in.Select
	label.State, label.Tint = []string{role}, tint
	label.Target = nodeview.Target{Object: clusterObject(l.at), Say: label.Name + " · " + role,
		Tip: s.leads(l), Selected: q.Kind == view.SelectBroker && q.Node == l.Node ||
			q.Kind == view.SelectCluster && q.Node.Cluster() == l.at}
	if s.room.side == 0 && s.room.picture == mirroredLogs { // the ruler has no room for it
		label.Note.Forms = []string{s.in.After.PartName(s.topic, s.part)}
	}
	return label
}

// drawLabel draws a seat's label beside its log, or above it.
func (s *scene) drawLabel(words ui.Kit, label nodeview.Label, seat int) {
	place := &s.room.seats[seat]
	label.Note.Words = words.T.Words(theme.Body).In(words.T.Mute)
	if s.room.side > 0 {
		log := place.row(partRecords)
		side := draw.B(log.X, log.Y, s.room.side-clusterEdge, place.box.Bottom()-log.Y-1)
		label.Beside(words, side, log.Mid().Y, 0)
	} else if row := place.row(rowName); row.H >= labelRow {
		label.Above(words, row)
	}
}

// role is what a cluster is to the partition, in words.
func (s *scene) role(l *lane) (string, theme.Pair) {
	t := s.in.Theme
	switch {
	case !l.made:
		return "", t.Plain
	case !l.up:
		return s.in.Say("mirror.down"), node.Offline.Tint(s.in)
	case l.copy != nil && !l.copy.Ended():
		return s.in.Say("mirror.copy"), t.State
	case s.link != nil && !s.link.Ended() && s.link.From == l.at:
		return s.in.Say("mirror.source"), t.Active()
	}
	return s.in.Say("mirror.own"), t.Active()
}

// leads says who leads the partition there, or for how long nobody has.
func (s *scene) leads(l *lane) string {
	if since := s.in.Outage(l.Node); !l.up && since != "" {
		return s.in.Say("mirror.down-for", "time", since)
	} else if !l.up {
		return s.in.Say("mirror.no-leader")
	}
	return s.in.Say("mirror.leads", "node", int(l.Node.Local()))
}
