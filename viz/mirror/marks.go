package mirror

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"highwater/core/record"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// lane draws the partition in one cluster, and returns where its log is.
func (s *scene) lane(l *lane, b draw.Box) draw.Box {
	r := &s.room
	name, rest := b.CutTop(r.name, 0)
	flags, rest := rest.CutTop(max(r.flags+b.H-r.lane(), 0), 0)
	box, rest := rest.CutTop(r.box, 0)
	groups, rest := rest.CutTop(r.groups, 0)
	under, _ := rest.CutTop(r.under, 0)
	column := func(of draw.Box) draw.Box {
		return draw.B(s.ax.X, of.Y, b.Right()-s.ax.X, of.H)
	}
	if r.side > 0 {
		top := max(box.Mid().Y-nameHeight/2, b.Y)
		name = draw.B(b.X, top, r.side-10, min(nameHeight, b.Bottom()+trackEdge-top))
	}
	s.name(l, name)
	if !l.made {
		s.noTopic(column(box))
		return column(box)
	}
	row := s.rowOf(l, column(box))
	s.log(l, row)
	s.flags(l, row, column(flags))
	if s.in.Select.Kind == view.SelectRecord && s.in.Select.Topic == s.topic {
		s.bytes(l, column(under))
	} else if !s.losses(l, box, column(under)) &&
		(s.in.Cue.Shows(view.EpochBars) || s.in.Cue.Wants(view.ProducerEpochs)) {
		row.DrawEpochs(column(under), cmp.Or(s.ends, &ended{}).Offset)
	}
	if s.in.Cue.Parts.Shows("positions") {
		row.DrawReaders(column(groups))
	}
	return column(box)
}

// ruler writes the name of the partition, and the offsets over their columns.
func (s *scene) ruler(b draw.Box) {
	s.ax.Ruler(s.Kit, b, s.room.text)
	b.W = s.room.side - 2
	w, name := s.T.Words(theme.Small), s.in.After.PartName(s.topic, s.part)
	view.Whole(s.Kit, b, w.In(s.T.Mute), name+" · "+s.in.Say("replicas.offset"), name)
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

func (l *lane) shape() nodeview.Shape {
	if l.made && !l.up {
		return nodeview.DarkServer
	}
	return nodeview.Server
}

// name draws the label of a cluster. Its tooltip says who leads the partition there.
func (s *scene) name(l *lane, b draw.Box) {
	text, tint := s.role(l)
	label := nodeview.Label{Name: s.in.Say("mirror.cluster", "n", cluster.Letter(l.at)),
		State: []string{text}, Tint: tint, Px: theme.Body, Shape: l.shape()}
	label.Say = label.Name + " · " + text
	if q := &s.in.Select; l.made {
		label.Object = fmt.Sprint("cluster:", l.at+1)
		label.Tip = s.leads(l)
		if s.room.side == 0 { // the ruler has no room for it
			label.Note.Forms = []string{s.in.After.PartName(s.topic, s.part)}
		}
		label.Selected = q.Kind == view.SelectBroker && q.Node == l.Node ||
			q.Kind == view.SelectCluster && q.Node.Cluster() == l.at
	}
	if s.room.side > 0 {
		label.Beside(s.Kit, b, b.Y, 0)
	} else {
		label.Note.Words = s.T.Words(theme.Tiny).In(s.T.Mute)
		label.Above(s.Kit, b)
	}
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

// flags draws the watermarks of a log, and names the brokers in trouble before them.
func (s *scene) flags(l *lane, row *logrow.Row, b draw.Box) {
	if b.H < 1 {
		return
	}
	list, free := row.Watermarks(false), b
	if l.copy == nil { // the source's are beside the point
		list = nil
	}
	if len(list) > 0 {
		free.W = list[0].X - b.X - 100 // its label may stand on the left
	}
	for _, text := range s.troubles(l) {
		_, free = free.CutLeft(text.Write(s.Kit, free), 12)
	}
	row.DrawWatermarks(list, b)
}

// troubles names the brokers of a led partition that are not simply online, by state. Followers are
// a part of their own.
func (s *scene) troubles(l *lane) (list []nodeview.Text) {
	ids := map[node.State][]string{}
	for r := range cluster.AssignedIn(s.in.After, l.at, s.topic, s.part) {
		shown := r.Node == l.Node || s.in.Cue.Parts.Shows("followers")
		if state := node.Condition(s.in.After, r.Node); shown && l.up && state != node.Online {
			ids[state] = append(ids[state], fmt.Sprint(int(r.Node.Local())))
		}
	}
	for _, state := range slices.Sorted(maps.Keys(ids)) {
		text := state.Text(s.in, s.T.Words(min(s.room.text, theme.Body)))
		text.Forms[0] = s.in.Say("mirror.brokers", "n", len(ids[state]),
			"ids", strings.Join(ids[state], ", "), "state", text.Forms[0])
		list = append(list, text)
	}
	return list
}

// bytes shows under a log the batch that holds the selected offset: where it was copied, size and
// checksum are the same.
func (s *scene) bytes(l *lane, b draw.Box) {
	mine := batchAt(l, s.in.Select.ID)
	if mine == nil || b.H < 15 {
		return
	}
	pair := s.T.Live
	for i := range s.lanes {
		if x := batchAt(&s.lanes[i], s.in.Select.ID); x != nil && x.CRC != mine.CRC {
			pair = s.T.Gone
		}
	}
	text := s.in.Say("mirror.crc", "crc", fmt.Sprintf("%08x", mine.CRC), "size",
		i18n.Bytes(s.in.Lang, int64(mine.Size())))
	x0, x1 := s.ax.Left(mine.BaseOffset), s.ax.Left(mine.NextOffset())
	w := s.T.Data(min(s.room.text, theme.Small)).In(pair.Edge)
	width := max(x1-x0, w.Width(text)+14)
	bar := draw.B(min(x0, b.Right()-width), b.Y+2, width, b.H-3)
	s.At(draw.UI, func() { // over the line that goes through all logs
		s.Rect(bar, pair.Style(1.2, 4))
		s.TextIn(bar.Pad(6, 0), text, w.At(draw.Middle))
	})
}

// batchAt finds the batch of a log that holds an offset, nil if there is none.
func batchAt(l *lane, o int64) *record.Header {
	for i := range l.Now.Segments {
		seg := &l.Now.Segments[i]
		if j := view.BatchAt(seg, o); j < len(seg.Batches) && seg.Batches[j].BaseOffset <= o {
			return &seg.Batches[j].Header
		}
	}
	return nil
}
