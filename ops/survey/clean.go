package survey

import (
	"errors"
	"io"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/ops/inspect"
)

// CleanMax is the most bytes that a partition may have for its cleaning to be planned: the plan
// needs all of them at once.
const CleanMax = 1 << 30

// ErrLarge says that a partition is larger.
var ErrLarge = errors.New("too large to be planned at once")

// Pass says under which conditions the cleaner goes over the files.
type Pass struct {
	Name   string
	Config log.Config
	// Now is the broker's clock.
	Now int64
	Beside
	// Roll closes the active segment first.
	Roll bool
	// Last asks for what is left when no pass changes anything any more, not for the first one.
	Last bool
	// MapBytes is the size of the offset map; 0 stands for Kafka's default.
	MapBytes int64
}

// Settings returns the cleaner's settings.
func (p *Pass) Settings() cleaner.Settings {
	return cleaner.Settings{Slots: p.MapBytes / cleaner.SlotSize}
}

// Cleaning is what one pass of the cleaner would do.
type Cleaning struct {
	Choice cleaner.Choice
	Plan   cleaner.Plan
	// Steps are the passes that change something, this one and those that follow.
	Steps []Step
	// verdicts are those on the batches that are looked at, by segment and place in it; records
	// counts those on records among them.
	verdicts map[place]*cleaner.BatchVerdict
	records  int
	// sums are the bytes before and after, by segment and strip of the map.
	sums map[int64][][2]int64
}

type place struct{ base, offset int64 }

// How many verdicts are kept. Of a partition with more batches those behind are not told, of one
// with more records only the verdicts on whole batches.
const (
	batchesKept = 1 << 20
	recordsKept = 1 << 20
)

// keep keeps a verdict as far as there is room.
func (c *Cleaning) keep(b *record.Batch, v *cleaner.BatchVerdict) {
	if len(c.verdicts) >= batchesKept {
		return
	}
	kept := *v
	kept.Records = nil
	if c.records += len(v.Records); c.records <= recordsKept {
		kept.Records = append(kept.Records, v.Records...)
	}
	c.verdicts[place{v.Segment, b.BaseOffset}] = &kept
}

// Told tells that there is a verdict for each batch that the pass touches.
func (c *Cleaning) Told() bool { return len(c.verdicts) < batchesKept }

// Of is the verdict on a batch, nil if the pass does not touch it.
func (c *Cleaning) Of(base, offset int64) *cleaner.BatchVerdict {
	if c == nil {
		return nil
	}
	return c.verdicts[place{base, offset}]
}

// Left is how many bytes some strips of a segment have now and after the pass; 0 and 0 if the pass
// does not touch them.
func (c *Cleaning) Left(base int64, from, to int) (before, after int64) {
	if c == nil || c.sums[base] == nil {
		return 0, 0
	}
	for _, x := range c.sums[base][from:to] {
		before, after = before+x[0], after+x[1]
	}
	return before, after
}

// Clean plans a pass over the files of a map. The directory is opened as after a clean shutdown.
func (m *Map) Clean(files []inspect.File, p Pass) (*Cleaning, error) {
	l, err := load(files, &p)
	if err != nil {
		return nil, err
	}
	c := &Cleaning{Choice: cleaner.Select(l, cleaner.Settings{}, p.Now),
		verdicts: map[place]*cleaner.BatchVerdict{}, sums: map[int64][][2]int64{}}
	at, base := int64(0), int64(-1)
	c.Plan = cleaner.Walk(l, p.Settings(), p.Now,
		func(b *record.Batch, v *cleaner.BatchVerdict) {
			c.keep(b, v)
			if v.Segment != base {
				at, base = 0, v.Segment
			}
			c.add(m, base, at, v)
			at += int64(v.Size)
		})
	c.Steps = follow(l, c.Plan, true)
	c.Plan.Groups = nil // they hold the bytes of the partition
	return c, nil
}

// add enters what becomes of the batch that begins at a byte of a segment.
func (c *Cleaning) add(m *Map, base, at int64, v *cleaner.BatchVerdict) {
	i := m.Of(base)
	if i < 0 {
		return
	}
	s := &m.Segments[i]
	if c.sums[base] == nil {
		c.sums[base] = make([][2]int64, len(s.Strips))
	}
	x := &c.sums[base][min(at/s.step, int64(len(s.Strips)-1))]
	x[0], x[1] = x[0]+int64(v.Size), x[1]+int64(v.NewSize)
}

// Result hands over the files as the pass would leave them.
func Result(files []inspect.File, p Pass, visit log.FileVisitor) error {
	l, err := load(files, &p)
	if err != nil {
		return err
	}
	follow(l, cleaner.Walk(l, p.Settings(), p.Now, nil), p.Last)
	return l.EachFile(visit)
}

// pieceMax is how much of a file is read at once.
const pieceMax = 4 << 20

// load opens the files as a broker does.
func load(files []inspect.File, p *Pass) (*log.Log, error) {
	var size int64
	for _, f := range files {
		size += f.Size
	}
	if size > CleanMax {
		return nil, ErrLarge
	}
	whole := make([]log.File, 0, len(files))
	for _, f := range files {
		data := make([]byte, f.Size)
		for at := int64(0); at < f.Size; at += pieceMax { // a browser holds a piece twice
			piece := data[at:min(at+pieceMax, f.Size)]
			if _, err := f.Data.ReadAt(piece, at); err != nil && !errors.Is(err, io.EOF) {
				return nil, err
			}
		}
		whole = append(whole, log.File{Name: f.Name, Data: data, Modified: f.Modified})
	}
	l, _, err := log.Load(whole, log.LoadOptions{Name: p.Name, Config: p.Config, Clean: true,
		HW: -1, CleanerCheckpoint: p.Clean, LogStart: max(p.Start, 0), Now: p.Now})
	if err != nil {
		return nil, err
	}
	l.SetHW(l.EndOffset)
	if p.HW >= 0 {
		l.SetHW(min(p.HW, l.EndOffset))
	}
	if p.Roll {
		l.Roll(p.Now)
	}
	return l, nil
}

// Known is what files tell the checklist besides the outline of the log. Whether the broker has
// marked the partition uncleanable stands in its memory only.
func Known(r *inspect.Report, c *cleaner.Choice, config, hw bool) cleaner.Known {
	k := cleaner.Known{Config: config, HW: hw, Uncleanable: cleaner.Unknown,
		Damage: r.Deadly(c.FirstDirty)}
	_, k.Open = r.Stable()
	for i := range r.Segments {
		s := &r.Segments[i]
		k.Horizons, k.LastHorizon = k.Horizons+s.Horizons, max(k.LastHorizon, s.LastHorizon)
		if s.Last >= c.FirstDirty && s.Base < c.FirstUncleanable {
			k.Records += s.Records
		}
		if s.Base < c.FirstUncleanable {
			k.LargestRecord = max(k.LargestRecord, s.LargestRecord)
		}
	}
	return k
}

// Mark notes batches whose damage only the report as a whole has shown.
func (m *Map) Mark(r *inspect.Report) {
	for i := range r.Findings {
		f := &r.Findings[i]
		if f.Level != inspect.Error || f.Position < 0 || f.Last < 0 {
			continue
		}
		for j := range m.Segments {
			if s := &m.Segments[j]; s.File.Name == f.File {
				s.Strips[min(f.Position/s.step, int64(len(s.Strips)-1))].Traits |= Damaged
			}
		}
	}
}
