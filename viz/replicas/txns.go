package replicas

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// txn is a transaction as a log tells it: its records, and the marker that ended it.
type txn struct {
	pid     int64
	records []*view.Record
	end     *view.Record // nil while it is open
}

// txnsOf are the transactions of a log, in the order of their first records.
func txnsOf(c strip.Content) []txn {
	var out []txn
	open := map[int64]int{} // by producer, where in out
	for _, r := range c {
		i, known := open[r.Pid]
		switch {
		case !r.Txn || r.Kind == view.KindEmpty:
		case r.Kind == view.KindCommit || r.Kind == view.KindAbort:
			if known {
				out[i].end = r
				delete(open, r.Pid)
			}
		case known:
			out[i].records = append(out[i].records, r)
		default:
			open[r.Pid] = len(out)
			out = append(out, txn{pid: r.Pid, records: []*view.Record{r}})
		}
	}
	return out
}

// Heights of the transactions of one producer.
const (
	txnsMost  = 58
	txnsLeast = 44
)

// producers are the producer ids whose transactions are drawn: those of a single replica, which has
// no other to be compared with.
func (s *scene) producers() (pids []int64) {
	if len(s.lanes) > 1 || !s.in.Cue.Parts.Shows(partTransactions) {
		return nil
	}
	for _, x := range txnsOf(s.lanes[0].Has) {
		if !slices.Contains(pids, x.pid) && s.hasSubject(&x) {
			pids = append(pids, x.pid)
		}
	}
	return pids
}

// transactions draws from where to where each transaction goes, a row for each producer id, and who
// writes under it.
func (s *scene) transactions(l *lane, area draw.Box) {
	list := txnsOf(l.Has)
	if l.Now == l.Before {
		list = txnsOf(l.Had)
	}
	h := min(area.H/float32(len(s.pids)), txnsMost)
	if h < txnsLeast {
		return
	}
	for i, pid := range s.pids {
		row := draw.B(area.X, area.Y+float32(i)*h, area.W, h)
		head := draw.B(row.X, row.Y, s.room.side-14, row.H)
		if s.room.side == 0 {
			head, row = row.CutTop(20, 0)
		}
		s.writers(pid, head)
		if row.H < 34 { // too low for words under the bars
			s.txnBars(l, list, pid, draw.B(row.X, row.Y, row.W, min(row.H, txnRow)))
			continue
		}
		for _, x := range list {
			if x.pid == pid && s.hasSubject(&x) {
				s.txn(l, &x, row)
			}
		}
	}
}

// writers names the clients that have a producer id: of two, only the later one may write.
func (s *scene) writers(pid int64, b draw.Box) {
	t := s.in.Theme
	var list []draw.Words
	var names []string
	last := int16(-1)
	for _, p := range cluster.Producers(s.in.After) {
		if id := p.Client.ProducerID; id.PID == pid {
			last = max(last, id.Epoch)
		}
	}
	for _, p := range cluster.Producers(s.in.After) {
		id := p.Client.ProducerID
		if id.PID != pid {
			continue
		}
		w := t.Words(min(s.room.text, theme.Body))
		if id.Epoch < last {
			w = w.In(t.Gone.Edge).Struck()
		}
		list = append(list, w)
		name := s.in.After.Name(p.ID)
		if s.in.Cue.Shows(view.ProducerEpochs) {
			name = s.in.Say("replicas.writer", "name", name, "epoch", int(id.Epoch))
		}
		names = append(names, name)
	}
	s.At(draw.Labels, func() {
		x, top := float32(0), float32(6)
		line := min(18, (b.H-top)/float32(max(len(list), 1)))
		for i, w := range list {
			at := draw.B(b.X, b.Y+top+float32(i)*line, b.W, line)
			if s.room.side == 0 {
				at = draw.B(b.X+x, b.Y, b.W-x, 20)
			}
			w = view.Fitting(names[i], at.W, w.Size(min(w.Px, at.H-2)))
			x += view.Whole(s.Kit, at, w, names[i]) + 10
		}
	})
}

// txn draws one transaction as a bar over the columns of its records, with what became of it.
func (s *scene) txn(l *lane, x *txn, row draw.Box) {
	t := s.in.Theme
	pair, say, end := s.txnLook(l, x)
	left := s.ax.Left(x.records[0].Offset)
	if s.ax.Left(end)-left < 10 { // all of it is folded into one column
		return
	}
	bar := draw.B(left+4, row.Y+4, s.ax.Left(end)-left-8, min(max(26, row.H*0.36), row.H-24))
	s.At(draw.Boxes, func() {
		s.Rect(bar, pair.Style(1.6, bar.H/2))
		if x.end == nil {
			s.Hatch(bar.Inset(1), bar.H/2, t.Hatch)
		}
		for _, r := range x.records {
			m := draw.P(s.ax.Left(r.Offset)+s.ax.Width(r.Offset)/2, bar.Mid().Y)
			s.Circle(m, bar.H/4, draw.Fill(pair.Edge))
		}
		if x.end != nil {
			m := draw.P(s.ax.Left(x.end.Offset)+s.ax.Width(x.end.Offset)/2, bar.Mid().Y)
			s.Diamond(m, bar.H/2-3, draw.Fill(pair.Edge))
		}
	})
	text := s.in.Say(say)
	w := view.Fitting(text, bar.W, t.Words(min(s.room.text, theme.Body)).Bold().In(pair.Edge))
	if w.Width(text) > bar.W+4 && x.end != nil && x.end.Offset+1 < l.Now.EndOffset {
		return // the next transaction has its word there; the colour says the same
	}
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(bar.X, bar.Bottom()+1, max(bar.W, w.Width(text)+1), 18), text, w)
	})
}

// remembered is the epoch that a replica knows of a producer id, and whether its own log has a
// batch of a later one: then a marker with the old epoch came after it, or the later one is only in
// a batch that the cleaner has emptied (ProducerStateManager reads no epoch from those).
func (l *lane) remembered(pid int64) (epoch int16, less, known bool) {
	p, known := l.Now.Producers.Producer(pid)
	for i := range l.Now.Segments {
		for j := range l.Now.Segments[i].Batches {
			b := &l.Now.Segments[i].Batches[j]
			less = less || known && b.ProducerID == pid && b.ProducerEpoch > p.Epoch
		}
	}
	return p.Epoch, less, known
}

// forgetful is the producer id of which some replica remembers less than its log has. Failing
// that, it is the first transactional one of a replicated partition, or -1.
func (s *scene) forgetful() int64 {
	for i := range s.lanes {
		for _, p := range s.lanes[i].Now.Producers.Entries {
			if _, less, _ := s.lanes[i].remembered(p.ID); less {
				return p.ID
			}
		}
	}
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; len(s.lanes) > 1 && c.Txn && c.Topic == s.topic &&
			c.Part == s.part {
			return c.Pid
		}
	}
	return -1
}

// memory writes beside a lane which epoch it lets pass, in red if that is outdated.
func (s *scene) memory(l *lane, b draw.Box) {
	epoch, less, known := l.remembered(s.forgot)
	if !known || b.H < theme.Tiny+2 || b.W < 40 {
		return
	}
	t := s.in.Theme
	w := t.Words(min(s.room.text, b.H-2, theme.Body))
	if less {
		w = w.In(t.Gone.Edge).Bold()
	}
	text := s.in.Say("replicas.remembers", "pid", s.forgot, "epoch", int(epoch))
	if b.H >= w.Px+2 {
		view.Whole(s.Kit, b, w, text)
	}
}
