package mirror

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// flags draws the watermarks of a mirror's log, and names the brokers in trouble before them.
func (s *scene) flags(l *sitelogs.Lane, row *logrow.Row, b draw.Box) {
	const flagRoom, gap = 70, 12 // a flag may fly to the left
	if b.Empty() {
		return
	}
	free := b
	if list := row.Watermarks(false); l.Copy != nil && len(list) > 0 {
		row.DrawWatermarks(list, b)
		free.W = row.Axis.XOf(list[0].At) - b.X - flagRoom
	}
	logview.Part(s.Kit, partFollowers, free, func() {
		for _, text := range s.troubles(l) {
			_, free = free.CutLeft(text.Write(s.Kit, free), gap)
		}
	})
}

// troubles names the brokers of a running site that are not simply online, by state. Followers are
// a part of their own.
func (s *scene) troubles(l *sitelogs.Lane) (list []nodeview.Text) {
	ids := map[node.State][]string{}
	for r := range cluster.AssignedIn(s.In.After, l.Site, s.Topic, s.Part) {
		shown := !l.IsReplica && !s.IsLive() && !s.IsDark(l.Site) &&
			(r.Node == l.Node || s.In.Cue.Parts.Shows(partFollowers))
		if state := node.Condition(s.In.After, r.Node); shown && state != node.Online {
			ids[state] = append(ids[state], fmt.Sprint(int(r.Node.Local())))
		}
	}
	for _, state := range slices.Sorted(maps.Keys(ids)) {
		text := state.Text(s.In, s.T.Words(theme.Body))
		text.Forms[0] = s.In.Say("mirror.brokers", "n", len(ids[state]),
			"ids", strings.Join(ids[state], ", "), "state", text.Forms[0])
		list = append(list, text)
	}
	return list
}

// bytes shows under a log the batch that holds the selected offset: where it was copied, size and
// checksum are the same.
func (s *scene) bytes(l *sitelogs.Lane, b draw.Box) {
	mine := batchAt(l.Now, s.In.Select.ID)
	if mine == nil || b.H < 15 {
		return
	}
	pair := s.T.Live
	for i := range s.Lanes {
		if x := batchAt(s.Lanes[i].Now, s.In.Select.ID); x != nil && x.CRC != mine.CRC {
			pair = s.T.Gone
		}
	}
	text := s.In.Say("mirror.crc", "crc", fmt.Sprintf("%08x", mine.CRC), "size",
		i18n.Bytes(s.In.Lang, int64(mine.Size())))
	x0, x1 := s.ax.Left(mine.BaseOffset), s.ax.Left(mine.NextOffset())
	const margins = 14
	width := max(x1-x0, s.T.Words(theme.Body).Bold().Width(text)+margins)
	bar := logview.Bar{ID: "batch", Labels: []string{text}, Tint: pair, Names: sitecanvas.NameBatch}
	bar.Draw(s.Kit, draw.B(min(x0, b.Right()-width), b.Y+2, width, b.H-3))
}

// batchAt finds the batch of a log that holds an offset, nil if there is none.
func batchAt(l *log.Log, o int64) *record.Header {
	for i := range l.Segments {
		seg := &l.Segments[i]
		if j := view.BatchAt(seg, o); j < len(seg.Batches) && seg.Batches[j].BaseOffset <= o {
			return &seg.Batches[j].Header
		}
	}
	return nil
}
