package inspector

import (
	"fmt"
	"strings"

	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/survey"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
)

// span writes the offsets from one to another.
func span(from, to int64) string {
	if from == to {
		return i18n.Number(from)
	}
	return i18n.Number(from) + "–" + i18n.Number(to)
}

// shown is a text from outside in characters that can be seen.
func shown(s string) string { return inspect.Visible(s) }

// plain is a text from outside as a part of a paragraph, where two signs have a meaning.
func plain(s string) string { return strings.NewReplacer("`", "'", "*", "·").Replace(shown(s)) }

// clock writes a time of the log.
func clock(ms int64) string {
	if ms < 0 {
		return "—"
	}
	return inspect.Clock(ms)
}

// segments lists the files.
func (p *pic) segments(b draw.Box) {
	cols := []column{
		{name: p.say("files.file")}, {name: p.say("files.size"), rank: 1, right: true},
		{name: p.say("files.offsets"), rank: 2},
		{name: p.say("files.batches"), rank: 3, right: true},
		{name: p.say("files.records"), rank: 4, right: true},
		{name: p.say("files.latest"), rank: 5}, {name: p.say("files.state"), rank: 6, words: true},
	}
	var rows []row
	for i := p.Look.First; i < len(p.Map.Segments) && len(rows) < fits(b.H); i++ {
		s := &p.Map.Segments[i]
		first, last, batches, records, latest := int64(-1), int64(-1), int64(0), int64(0), int64(-1)
		var has survey.Traits
		for _, x := range s.Strips {
			if first < 0 {
				first = x.Offset
			}
			last, latest = max(last, x.Last), max(latest, x.MaxTimestamp)
			batches, records, has = batches+x.Batches, records+x.Records, has|x.Traits
		}
		r := row{line: fmt.Sprint("segment ", i), pair: p.T.Plain,
			on: p.Look.Keys && len(rows) == 0}
		offsets, state := "—", p.say("files.closed")
		if first >= 0 {
			offsets = span(first, last)
		}
		if i == len(p.Map.Segments)-1 {
			state, r.pair = p.say("files.active"), p.T.Live
		}
		if has&survey.Damaged != 0 || p.broken(i) {
			state, r.pair, r.ink = p.say("files.damaged"), p.T.Gone, p.T.Gone.Edge
		}
		r.cells = []string{s.File.Name, i18n.Size(p.Lang, s.File.Size), offsets,
			i18n.Number(batches), i18n.Number(records), clock(latest), state}
		rows = append(rows, r)
	}
	p.table(b, cols, rows)
}

// broken tells that a reader does not come to the end of a segment.
func (p *pic) broken(i int) bool {
	return p.Report != nil && i < len(p.Report.Segments) && p.Report.Segments[i].Result != "end"
}

// batches lists those of the open segment.
func (p *pic) batches(b draw.Box) {
	cols := []column{
		{name: p.say("files.offsets")}, {name: p.say("files.at"), rank: 2, right: true},
		{name: p.say("files.bytes"), rank: 1, right: true},
		{name: p.say("files.records"), rank: 4, right: true}, {name: p.say("files.codec"), rank: 6},
		{name: p.say("files.producer"), rank: 5}, {name: p.say("files.time"), rank: 7},
		{name: p.say("files.kind"), rank: 3, words: true},
	}
	var rows []row
	for i := range p.Page {
		e := &p.Page[i]
		r := row{line: fmt.Sprint("batch ", e.Position), on: p.Look.Keys && i == 0,
			pair: p.tint(survey.TraitsOf(e), p.T.Plain)}
		if e.Err != nil {
			r.ink = p.T.Gone.Edge
		}
		r.cells = []string{span(e.BaseOffset, e.LastOffset()), i18n.Number(e.Position),
			i18n.Number(int64(e.Size())), i18n.Number(int64(e.Count)), e.Codec().String(),
			producer(e), clock(e.MaxTimestamp), p.kind(e)}
		if p.cleaning() != nil {
			text, ink := p.fate(e)
			r.cells, r.ink = append(r.cells, text), ink
		}
		rows = append(rows, r)
	}
	if p.cleaning() != nil {
		cols = append(cols, column{name: p.say("files.next"), words: true})
	}
	p.table(b, cols, rows)
}

// producer writes producer id, epoch and first sequence.
func producer(e *inspect.Entry) string {
	switch {
	case !e.HasProducerID():
		return "—"
	case e.BaseSequence == record.NoSequence:
		return fmt.Sprintf("%d / %d", e.ProducerID, e.ProducerEpoch)
	}
	return fmt.Sprintf("%d / %d / %d", e.ProducerID, e.ProducerEpoch, e.BaseSequence)
}

// kind says in a word or two what a batch is.
func (p *pic) kind(e *inspect.Entry) string {
	horizon, _ := e.DeleteHorizon()
	switch {
	case e.Err != nil:
		return p.say("files.damaged")
	case e.Control() && e.Marker.EndsTransaction():
		return e.Marker.Type.String()
	case e.Control():
		return p.say("files.control")
	case e.Count == 0:
		return p.say("files.empty")
	case horizon > 0:
		return p.say("files.horizon")
	case e.Transactional():
		return p.say("files.transactional")
	}
	return p.say("files.plain")
}

// records lists those of the open batch.
func (p *pic) records(b draw.Box) {
	cols := []column{{name: p.say("files.offset"), right: true},
		{name: p.say("files.time"), rank: 2},
		{name: p.say("files.key"), rank: 1}, {name: p.say("files.value")}}
	n := fits(b.H)
	first := min(max(p.Look.Record-n/2, 0), max(len(p.Batch.Records)-n, 0))
	lit := p.light().Record
	var rows []row
	for i := first; i < len(p.Batch.Records) && len(rows) < n; i++ {
		x := &p.Batch.Records[i]
		r := row{line: fmt.Sprint("record ", i), on: i == lit, pair: p.T.Key(p.Batch.Tints[i])}
		text := value(x.Value)
		if p.Batch.Control() {
			r.pair = p.T.State
			if c, err := record.ParseControlRecord(x); err == nil {
				text = c.Type.String()
			}
		}
		if i < len(p.Batch.Told) {
			text = shown(p.Batch.Told[i])
		}
		r.cells = []string{i18n.Number(x.Offset), clock(x.Timestamp), keyCell(x.Key), text}
		if p.cleaning() != nil {
			keep, why := p.verdict(i)
			r.ink = p.T.Gone.Edge
			if keep {
				r.ink = p.T.Live.Edge
			}
			r.cells = append(r.cells, font.Plain(why))
		}
		rows = append(rows, r)
	}
	if p.cleaning() != nil {
		cols = append(cols, column{name: p.say("files.next"), words: true})
	}
	if len(rows) > 0 {
		p.table(b, cols, rows)
		return
	}
	why := p.say("files.no-records")
	if p.Batch.Why != "" {
		why = plain(p.Batch.Why)
	}
	p.Rich(b, why, p.T.Words(theme.Body).In(p.T.Mute), theme.Leading(theme.Body), draw.RGBA{})
}
