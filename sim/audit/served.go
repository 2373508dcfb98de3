package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Served notes the epochs of the records that the elected leader has committed. They replace
// whatever an earlier leader had from there on.
func (a *Audit) Served(cluster int, tp api.TP, l *log.Log, from, to int64) {
	h, epochs := a.history(cluster, tp), l.Epochs.Entries
	h.noteMarkers(l, from, to)
	for i, e := range epochs {
		r := Range{TP: tp, From: max(from, e.StartOffset), To: to, Epoch: e.Epoch}
		if i+1 < len(epochs) {
			r.To = min(to, epochs[i+1].StartOffset)
		}
		if r.From < r.To {
			h.serve(r)
		}
	}
}

func (h *history) serve(r Range) {
	h.served = slices.DeleteFunc(h.served, func(old Range) bool { return old.From >= r.From })
	if n := len(h.served); n > 0 {
		last := &h.served[n-1]
		if last.Epoch == r.Epoch {
			last.To = r.To
			return
		}
		last.To = min(last.To, r.From)
	}
	h.served = remember(h.served, r)
}

// wasServed reports whether the deleted record at a write's offset was that write. If that is no
// longer known, it was, unless its leader had been deposed.
func (a *Audit) wasServed(w *Write) bool {
	for _, r := range a.pastOf(w.Cluster, w.TP).served {
		if r.From <= w.From && w.From < r.To {
			return r.Epoch == w.Epoch
		}
	}
	return !w.Deposed
}
