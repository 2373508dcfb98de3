package inspector

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// para is a paragraph beside the picture.
type para struct {
	text string
	// head makes it a heading, data an answer in the words of Kafka.
	head, data bool
	// pair is the colour of the stroke before it, line what a click says.
	pair theme.Pair
	line string
	// chips stand in a row instead of a text.
	chips []ui.Say
}

// words writes what there is to say of what is open, as far as there is room.
func (p *pic) words(b draw.Box) {
	list := p.told()
	from := min(p.Look.Words, max(len(list)-1, 0))
	px := float32(theme.Body)
	if p.small {
		px = theme.Small
	}
	var foot, text draw.Box
	if p.Batch == nil && !p.overview.visible {
		foot, text = b.CutTop(p.tabs(b), px)
		b = text
	}
	if p.Batch != nil || foot.W < narrow { // else what turns the words stands beside the tabs
		foot, text = b.CutBottom(26, 4)
	}
	y, i := text.Y, from
	for ; i < len(list); i++ {
		h := p.para(draw.B(text.X, y, text.W, text.Bottom()-y), &list[i], px)
		if h == 0 {
			break
		}
		y += h + px*0.6
	}
	at := foot.Right()
	if i < len(list) && i > from {
		at = p.turn(at, foot, p.say("files.more"), fmt.Sprint("words ", i))
	}
	if from > 0 {
		p.turn(at, foot, p.say("files.back"), "words 0")
	}
}

// turn is a chip that turns the words over.
func (p *pic) turn(right float32, foot draw.Box, label, line string) float32 {
	w := p.ChipWidth(label)
	p.Chip(draw.B(right-w, foot.Y, w, foot.H), label, ui.Say{Line: line, Name: label})
	return right - w - 8
}

// para writes one paragraph and returns its height, 0 if there is no room for it.
func (p *pic) para(b draw.Box, x *para, px float32) float32 {
	switch {
	case x.chips != nil:
		return p.chips(b, x.chips)
	case x.data:
		return p.data(b, x.text)
	}
	w := p.T.Words(px)
	if x.head {
		w = p.T.Words(px + 2).Bold()
	}
	lead := theme.Leading(w.Px)
	if x.pair != (theme.Pair{}) {
		_, b = b.CutLeft(12, 0)
	}
	h := draw.RichHeight(x.text, w, b.W, lead)
	if h > b.H {
		return 0
	}
	p.Rich(draw.B(b.X, b.Y, b.W, h), x.text, w, lead, draw.RGBA{})
	if x.pair != (theme.Pair{}) {
		p.Rect(draw.B(b.X-12, b.Y+1, 4, h-3), draw.Fill(x.pair.Edge).Round(2))
	}
	if x.line != "" {
		p.Hit(draw.Hit{Box: ui.Target(draw.B(b.X-12, b.Y, b.W+12, h)), Line: x.line, Say: x.text})
	}
	return h
}

// linesMax is how many lines of data stand together.
const linesMax = 8

// data writes what comes from outside, in which no sign has a meaning, broken where it must be.
func (p *pic) data(b draw.Box, text string) float32 {
	w := p.T.Data(theme.Small).In(p.T.Mute)
	lead := theme.Leading(w.Px)
	most := max(int(b.W/w.Width("0")), 1)
	var lines []string
	for rest := []rune(text); len(rest) > 0 && len(lines) < linesMax; {
		if len(lines) == linesMax-1 && len(rest) > most { // The last line shows the end.
			rest = append([]rune{'…'}, rest[len(rest)-most+1:]...)
		}
		n := min(most, len(rest))
		for i := n; n < len(rest) && i > most/2; i-- {
			if rest[i-1] == ' ' {
				n = i
				break
			}
		}
		lines, rest = append(lines, strings.TrimSpace(string(rest[:n]))), rest[n:]
	}
	h := float32(len(lines)) * lead
	if h > b.H {
		return 0
	}
	for i, l := range lines {
		if l != "" {
			p.TextIn(draw.B(b.X, b.Y+float32(i)*lead, b.W, lead), l, w)
		}
	}
	return h
}

// chips draws a row of choices.
func (p *pic) chips(b draw.Box, list []ui.Say) float32 {
	const high = 28
	if b.H < high {
		return 0
	}
	for _, s := range list {
		w := p.ChipWidth(s.Name)
		p.Chip(draw.B(b.X, b.Y, w, high), s.Name, s)
		b.X += w + 8
	}
	return high
}

// told is what there is to say: of the field that is lit, the batch, the segment or the partition.
func (p *pic) told() []para { return append(p.said(), p.copying()...) }

func (p *pic) said() []para {
	var list []para
	if p.Note != "" {
		list = append(list, para{text: p.Note, pair: p.T.Wait})
	}
	switch {
	case p.overview.visible:
		return append(list, p.aboutDirectories()...)
	case p.Batch != nil:
		return append(list, p.aboutBatch()...)
	case p.Care.Tab == Clean:
		return append(list, p.aboutPass()...)
	case p.Care.Tab == Why:
		return append(list, p.aboutChecks()...)
	case p.Care.Tab == Copies:
		return slices.Concat(list, p.aboutCopies(), p.settings(kafkaconfig.Tiering))
	case p.Look.Segment >= 0:
		return append(list, p.aboutSegment()...)
	}
	return append(list, p.aboutPartition()...)
}

// level is the colour of a finding.
func (p *pic) level(l inspect.Level) theme.Pair {
	return [...]theme.Pair{p.T.Plain, p.T.Wait, p.T.Gone}[l]
}

// finding puts one into words.
func (p *pic) finding(f *inspect.Finding) string {
	if f.Level == inspect.Error && (f.Key == "log-tail" || f.Key == "log-zero-tail") {
		return p.say("finding.closed-tail") // only the last segment's end can be unfinished
	}
	return p.say("finding."+f.Key, "first", f.First, "last", f.Last)
}

// findings tells what is wrong, the worst first.
func (p *pic) findings(which func(f *inspect.Finding) bool) []para {
	if p.Report == nil {
		return nil
	}
	var found []*inspect.Finding
	for i := range p.Report.Findings {
		if f := &p.Report.Findings[i]; which(f) {
			found = append(found, f)
		}
	}
	slices.SortStableFunc(found, func(a, b *inspect.Finding) int {
		return cmp.Compare(b.Level, a.Level)
	})
	var list []para
	times := map[string]int64{}
	for _, f := range found {
		times[p.finding(f)]++
	}
	for _, f := range found {
		x := para{text: p.finding(f), pair: p.level(f.Level)}
		n := times[x.text]
		if n == 0 {
			continue // the same has been told of another file
		}
		times[x.text] = 0
		if n > 1 {
			x.text += " " + p.say("files.times", "n", n)
		}
		if f.Position >= 0 && strings.HasSuffix(f.File, ".log") {
			x.line = fmt.Sprintf("goto %s %d", f.File, f.Position)
		}
		list = append(list, x)
		if f.Level > inspect.Note && strings.Contains(f.What, "Exception") {
			list = append(list, para{text: shown(f.What), data: true})
		}
	}
	return list
}

// isWrong reports whether a finding belongs into the summary of a partition.
func isWrong(f *inspect.Finding) bool {
	return f.Level > inspect.Note || slices.Contains(suspicious, f.Key)
}

func (p *pic) aboutPartition() []para {
	end := int64(-1)
	for i := len(p.Map.Segments) - 1; i >= 0 && end < 0; i-- {
		for _, x := range p.Map.Segments[i].Strips {
			end = max(end, x.Last)
		}
	}
	list := []para{{text: p.say("files.whole", "files", len(p.Map.Segments), "size", p.Map.Size,
		"end", end)}}
	if !p.small {
		list = append([]para{{text: plain(p.Name), head: true}}, list...)
	}
	r := p.Report
	switch {
	case p.Busy:
		return append(list, para{text: p.say("files.reading"), pair: p.T.Flight})
	case r == nil:
		return append(list, para{text: p.say("files.stopped"), pair: p.T.Wait})
	}
	wrong := p.findings(isWrong)
	if len(wrong) == 0 {
		wrong = []para{{text: p.say("files.healthy"), pair: p.T.Live}}
	}
	list = slices.Concat(list, wrong, p.aboutAbsent(p.absent), p.aboutUnchecked(r.Unchecked))
	if r.MoreFindings > 0 {
		list = append(list, para{text: p.say("files.unlike", "n", r.MoreFindings)})
	}
	list = append(list, p.outcome(p.say("files.shutdown"), &r.Clean)...)
	list = append(list, p.outcome(p.say("files.crash"), &r.Crash)...)
	return append(list, p.clients()...)
}

// outcome tells what a broker makes of the files when it starts.
func (p *pic) outcome(when string, o *inspect.Outcome) []para {
	list := []para{{text: when, head: true}}
	if o.Fails != "" {
		return append(list, para{text: p.say("files.fails"), pair: p.T.Gone},
			para{text: shown(o.Fails), data: true})
	}
	for _, c := range o.Cuts {
		list = append(list, para{text: p.say("files.cut", "file", c.File, "at", c.At),
			pair: p.T.Gone,
			line: fmt.Sprintf("goto %s %d", c.File, c.At)})
	}
	if n := len(o.Deleted); n > 0 {
		list = append(list, para{text: p.say("files.deletes", "n", n), pair: p.T.Gone})
	}
	if o.Lost > 0 {
		list = append(list, para{text: p.say("files.loses", "n", o.Lost, "end", o.End),
			pair: p.T.Gone})
	}
	if len(list) == 1 {
		x := para{text: p.say("files.opens", "end", o.End), pair: p.T.Plain}
		if o.Dropped {
			x = para{text: p.say("files.dropped", "end", o.End), pair: p.T.Gone}
		} else if p.Report.Healthy() {
			x.pair = p.T.Live
		}
		list = append(list, x)
	}
	return list
}

// clients tells of producers, transactions and horizons.
func (p *pic) clients() []para {
	var list []para
	if n := len(p.Report.Producers); p.Report.MoreProducers > 0 {
		list = append(list, para{text: p.say("files.more-producers", "n", n)})
	} else if n > 0 {
		list = append(list, para{text: p.say("files.producers", "n", n)})
	}
	open := false
	for _, x := range p.Report.Producers {
		if x.OpenFirst != inspect.NoOffset {
			open = true
			list = append(list, para{text: p.say("files.open-transaction", "pid", x.ID,
				"first", x.OpenFirst), pair: p.T.State})
		}
	}
	if !open && p.Report.MoreProducers == 0 {
		list = append(list, para{text: p.say("files.no-transaction")})
	}
	horizons, last := int64(0), int64(0)
	for i := range p.Report.Segments {
		horizons += p.Report.Segments[i].Horizons
		last = max(last, p.Report.Segments[i].LastHorizon)
	}
	if horizons > 0 {
		list = append(list, para{text: p.say("files.horizons", "n", horizons, "at", clock(last)),
			pair: p.T.Wait})
	}
	return list
}

func (p *pic) aboutSegment() []para {
	s := &p.Map.Segments[p.Look.Segment]
	list := []para{{text: p.say("files.choose")}}
	if !p.small {
		list = append([]para{{text: s.File.Name, head: true}}, list...)
	}
	prefix := strings.TrimSuffix(s.File.Name, "log")
	// A partition opens on its only segment, which therefore speaks for the other files too.
	isOnly := len(p.Map.Segments) == 1
	isOwn := func(f *inspect.Finding) bool {
		return strings.HasPrefix(f.File, prefix) || isOnly && isWrong(f)
	}
	wrong := p.findings(func(f *inspect.Finding) bool { return isOwn(f) && isWrong(f) })
	if p.Report != nil && len(wrong) == 0 {
		list = append(list, para{text: p.say("files.sound"), pair: p.T.Live})
	}
	return append(list, p.findings(isOwn)...)
}

// aboutRecord tells all of the lit record that a table cuts off.
func (p *pic) aboutRecord() []para {
	i := p.light().Record
	if i < 0 || i >= len(p.Batch.Records) || p.Batch.Control() {
		return nil
	}
	r := &p.Batch.Records[i]
	list := []para{{text: "offset " + i18n.Number(r.Offset), head: true},
		{text: p.say("files.key") + " " + p.key(r.Key, p.Batch.Tints[i]), data: true}}
	if i < len(p.Batch.Told) && !p.masked {
		return append(list, para{text: shown(p.Batch.Told[i]), data: true})
	}
	return append(list, para{text: p.say("files.value") + " " + p.secret(r.Value, -1), data: true})
}

func (p *pic) aboutBatch() []para {
	b := p.Batch
	var list []para
	if l := p.light(); l.Field >= 0 && l.Field < len(b.Fields) {
		f := &b.Fields[l.Field]
		list = append(list, para{text: f.Part.String() + " " + plain(p.meaning(f)),
			head: true}, para{text: p.say("field." + fieldKey(f.Part))})
	}
	list = append(list, p.aboutRecord()...)
	list = append(list, para{text: "batch " + span(b.BaseOffset, b.LastOffset()), head: true})
	list = append(list, p.aboutOmitted()...)
	if p.cleaning() != nil {
		x := para{pair: p.T.Gone}
		keep, text := p.verdict(p.light().Record)
		if x.text = text; keep {
			x.pair = p.T.Live
		}
		list = append(list, x)
	}
	end := b.Position + int64(b.Size())
	s := &p.Map.Segments[p.Look.Segment]
	list = append(list, p.findings(func(f *inspect.Finding) bool {
		return f.File == s.File.Name && f.Position >= b.Position && f.Position < end
	})...)
	add := func(pair theme.Pair, text string) { list = append(list, para{text: text, pair: pair}) }
	switch {
	case b.Control() && b.Marker.Type == record.ControlCommit:
		add(p.T.State, p.say("files.commit", "pid", b.ProducerID))
	case b.Control() && b.Marker.Type == record.ControlAbort:
		add(p.T.State, p.say("files.abort", "pid", b.ProducerID))
	case b.Transactional():
		add(p.T.State, p.say("files.in-transaction"))
	}
	if b.HasProducerID() && !b.Control() {
		add(theme.Pair{}, p.say("files.written-by", "pid", b.ProducerID, "epoch", b.ProducerEpoch,
			"seq", b.BaseSequence))
	}
	if ms, ok := b.DeleteHorizon(); ok {
		add(p.T.Wait, p.say("files.has-horizon", "at", clock(ms)))
	}
	if b.Codec() != record.None && len(b.Records) > 0 {
		add(p.T.Flight, p.say("files.packed", "codec", b.Codec().String(), "stored", b.Stored,
			"decoded", b.payload))
	}
	if n := int64(b.LastOffsetDelta) + 1; int64(b.Count) < n && !b.Legacy() {
		add(theme.Pair{}, p.say("files.thinned", "span", n, "n", b.Count))
	}
	switch {
	case b.Position == 0 || !b.Indexed: // every reader begins here, or nobody knows where
	case b.From == b.Position:
		add(theme.Pair{}, p.say("files.indexed", "entry", b.Index))
	case b.From >= 0 && b.From < b.Position:
		add(theme.Pair{}, p.say("files.led", "entry", b.Index, "from", b.From,
			"n", b.Position-b.From))
	default:
		add(theme.Pair{}, p.say("files.unled", "n", b.Position))
	}
	return list
}

// fieldKey is the name by which the texts know a field.
func fieldKey(p record.Part) string {
	if p == record.PartRecordAttributes {
		return "record-attributes"
	}
	return strings.ToLower(p.String())
}
