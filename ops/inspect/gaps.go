package inspect

import "fmt"

// gaps are the offsets that no batch covers.
type gaps struct {
	holes Holes
	// place is where the first gap is reported, and last the last missing offset.
	place Finding
	last  int64
}

func (g *gaps) add(from, to int64, place Finding) {
	if g.holes.Places == 0 {
		g.holes.From, g.holes.To, g.place = from, to, place
	}
	g.holes.Places++
	g.holes.Offsets += to - from + 1
	g.last = to
}

// gap counts the missing offsets from..to before a batch of a file, or at its end if e is nil.
func (w *walker) gap(from, to int64, file string, e *Entry) {
	place := Finding{Level: Note, Key: "log-holes", File: file, Position: NoOffset,
		First: NoOffset, Last: NoOffset}
	if e != nil {
		place.Position, place.First, place.Last = e.Position, e.BaseOffset, e.LastOffset()
	}
	w.gaps.add(from, to, place)
	if e != nil && w.expected != NoOffset {
		w.inner.add(from, to, place)
	}
	if cleaned, read := w.opt.checkpoint(cleanerCheckpoint); read && to >= cleaned {
		place.Key = "log-holes-uncleaned"
		w.uncleaned.add(max(from, cleaned), to, place)
	}
}

// gapAtEnd counts the offsets between the last batch and an empty active segment.
func (d *directory) gapAtEnd() {
	segments := d.report.Segments
	active := &segments[len(segments)-1]
	from := d.expected
	if from == NoOffset {
		from = segments[0].Base
	}
	if active.Walked == 0 && !d.broken && from < active.Base {
		d.gap(from, active.Base-1, active.File, nil)
	}
}

// cleanedTo returns the offset up to which this replica's cleaner has worked, or NoOffset. The
// cleaner resets an invalid entry to the log start offset, so that value proves nothing.
func (d *directory) cleanedTo() int64 {
	cleaned, _ := d.opt.checkpoint(cleanerCheckpoint)
	if end, _ := d.end(); cleaned > end || cleaned <= d.start() {
		return NoOffset
	}
	return cleaned
}

// start returns the log start offset.
func (d *directory) start() int64 {
	if len(d.report.Segments) == 0 {
		return d.opt.LogStart
	}
	return max(d.opt.LogStart, d.report.Segments[0].Base)
}

// reportGaps adds one note for all gaps between batches, since a compacted log is full of them, and
// one for any that this replica's cleaner cannot have made.
func (d *directory) reportGaps() {
	d.gapAtEnd()
	d.report.cleanedTo = d.cleanedTo()
	d.compacted = d.compacted || d.report.cleanedTo != NoOffset
	if h := d.inner.holes; h.Places > 0 {
		f := d.inner.place
		f.What = fmt.Sprintf("%s missing in %s; the first gap is %d..%d",
			plural(h.Offsets, "offset is", "offsets are"), plural(h.Places, "place", "places"),
			h.From, h.To)
		switch {
		case d.uncleaned.holes.Offsets == d.gaps.holes.Offsets:
			f.Kafka = "Consumers skip the missing offsets."
		case d.compacted:
			f.Kafka = "Gaps are normal after compaction, and consumers skip them. A lost segment " +
				"would look the same; to check, run highwater compare against another replica."
		default:
			f.What += ", and nothing else shows that the log was compacted"
			f.Kafka = "This is normal if the topic is or was compacted. Otherwise records were " +
				"lost, the copy is incomplete, or a base offset is corrupt (the CRC does not " +
				"cover it). Consumers skip the gap."
		}
		d.found.add(f)
	}
	if h := d.uncleaned.holes; h.Places > 0 {
		f := d.uncleaned.place
		f.What = fmt.Sprintf("this replica's cleaner has not reached the gap at %d..%d, according "+
			"to %s", h.From, h.To, cleanerCheckpoint)
		f.Kafka = "The replica was fetched from a compacted leader, a compaction has not " +
			"finished, or a segment was lost. Run highwater compare against another replica."
		d.found.add(f)
	}
}
