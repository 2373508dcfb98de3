package inspect

import (
	"fmt"
	"slices"
	"strings"
)

// Unchecked is something that a result does not vouch for, because the input cannot show it.
type Unchecked struct {
	// Key names the kind for programs.
	Key string
	// First and Last are the offsets concerned. Last is NoOffset for all from First on, and both
	// are for something that has no offsets.
	First, Last int64
	// Text continues "Not checked: ".
	Text string
}

// UncheckedLines puts a list into one wrapped sentence.
func UncheckedLines(list []Unchecked) []string {
	if len(list) == 0 {
		return nil
	}
	var texts []string
	for _, u := range list {
		texts = append(texts, u.Text)
	}
	return Fold("", "Not checked: "+strings.Join(texts, "; ")+".")
}

func (d *directory) skip(key string, first, last int64, format string, args ...any) {
	d.report.Unchecked = append(d.report.Unchecked,
		Unchecked{Key: key, First: first, Last: last, Text: fmt.Sprintf(format, args...)})
}

// listUnchecked names what these particular files cannot show.
func (d *directory) listUnchecked() {
	r := d.report
	if d.opt.Partial || d.denied || d.found.incomplete {
		d.skip("other-files", NoOffset, NoOffset, "the partition as a whole (not all of its "+
			"files were read)")
	} else if len(r.Segments) > 0 {
		d.uncheckedEnds()
		d.uncheckedState()
	}
	if n := r.totals().Unread; n > 0 {
		d.skip("records", NoOffset, NoOffset, "the records of %s not decoded",
			plural(n, "batch that was", "batches that were"))
	}
	if r.MoreProducers > 0 {
		d.skip("producers", NoOffset, NoOffset, "the transactions of producers after the first %d",
			producersMax)
	}
	d.skip("replicas", NoOffset, NoOffset, "other replicas")
}

// uncheckedEnds covers records that may be missing before, inside and after the log.
func (d *directory) uncheckedEnds() {
	start, epochs := d.start(), int64(0)
	if len(d.epochs) > 0 {
		epochs = d.epochs[0].StartOffset
	}
	switch {
	case epochs < start && !d.opt.Config.RemoteStorage:
		d.skip("log-start", epochs, start-1, "why the log starts at offset %d", start)
	case epochs < start:
		d.skip("remote", epochs, start-1, "the segments in remote storage, below offset %d", start)
	case epochs > start && d.beforeEpochs > 0:
		d.skip("deleted-records", start, epochs-1, "whether offsets %d..%d were deleted (the "+
			"leader epochs start after them)", start, epochs-1)
	}
	if g := &d.gaps; g.holes.Places > 0 {
		d.skip("gaps", g.holes.From, g.last, "what was in the gaps")
	}
	end, known := d.end()
	flushed, _ := d.opt.checkpoint(recoveryCheckpoint)
	hw, _ := d.opt.checkpoint(hwCheckpoint)
	switch {
	case !known, flushed > end:
	case flushed == NoOffset && hw == NoOffset:
		d.skip("log-end", end, NoOffset, "whether records from offset %d on were lost (no "+
			"checkpoint in the parent directory lists this partition)", end)
	case !d.closedCleanly(d.segments[len(d.segments)-1], end):
		d.skip("log-end", end, NoOffset, "whether records from offset %d on were lost (the "+
			"checkpoints are not from a clean shutdown)", end)
	}
}

// uncheckedState covers what a broker takes from files that are not there.
func (d *directory) uncheckedState() {
	r := d.report
	if t := r.totals(); len(d.epochs) == 0 && t.First != NoOffset {
		d.skip("leader-epochs", t.First, t.Last, "the batches' leader epochs (no entries in %s)",
			epochsName)
	}
	// A broker completes the time index at shutdown, and until then has both indexes preallocated.
	p, s := d.segments[len(d.segments)-1], &r.Segments[len(r.Segments)-1]
	lacksNewest := p.time != nil && s.Indexed < s.MaxTimestamp
	if lacksNewest && !d.live && !Preallocated(p.index) && !d.closedCleanly(p, s.next) {
		d.skip("time-index", s.Base, NoOffset, "timestamp lookups from offset %d on (the time "+
			"index lacks the newest timestamp)", s.Base)
	}
	if x := d.shadowed; x.last > 0 {
		d.skip("txn-index", x.first, x.last, "whether read_committed consumers skip the aborted "+
			"records at offsets %d..%d (an earlier .txnindex entry can end the broker's search)",
			x.first, x.last)
	}
	usable := slices.ContainsFunc(r.Snapshots, func(s Snapshot) bool { return !s.Bad })
	if p := r.oldestOpen(); p != nil && !usable {
		d.skip("producer-state", p.OpenFirst, NoOffset, "whether a broker would keep the "+
			"transaction at offset %d open (no producer snapshot)", p.OpenFirst)
	}
}
