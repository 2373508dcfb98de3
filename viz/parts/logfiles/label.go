package logfiles

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"

	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

const minuteMS, hourMS, dayMS = 60_000, 3_600_000, 86_400_000

// Segment is a file as the stage draws it, without its offsets.
func (s *Log) Segment(f *File) stage.Segment {
	segment := stage.Segment{Base: f.Base, State: f.State, Fade: 1 - f.Here,
		Tag:    stage.Tag{ID: f.Name(), Tip: f.Name() + " · " + i18n.Bytes(s.In.Lang, f.Size)},
		Select: s.Selecting(f.Base), IsSelected: s.Selects(view.SelectSegment, f.Base)}
	if f.State == stage.Renamed {
		segment.Label = []stage.Text{s.renamedLabel(f)}
		return segment
	} else if s.IsOpen(f) {
		segment.State = stage.Active
	}
	segment.Label, segment.Say = s.label(f, true), Sentence(s.label(f, true))
	if s.Form() != AsBytes && !s.Named.HasSegment(f.Base) {
		segment.Label = s.label(f, false)
	}
	return segment
}

// Sentence joins the fullest forms of some texts.
func Sentence(texts []stage.Text) string {
	var forms []string
	for _, text := range texts {
		forms = append(forms, text.Forms[0])
	}
	return strings.Join(forms, ", ")
}

// label names a segment, and adds the parts that are drawn.
func (s *Log) label(f *File, hasOffsets bool) (list []stage.Text) {
	add := func(text stage.Text, forms ...string) {
		if forms[0] != "" {
			text.Forms = forms
			list = append(list, text)
		}
	}
	say, bold, muted := s.In.Say, stage.Text{IsBold: true}, stage.Text{Tone: stage.Muted}
	switch {
	case s.Draws("file-names"):
		add(stage.Text{IsBold: true, IsData: true}, s.Names(f)...)
		if f.State == stage.Active {
			add(bold, say("stage.active"))
		}
	case s.ShowsCodecs():
	case f.State == stage.Active:
		add(bold, say("disk.active-segment"), say("stage.active"))
	case f.Here < 0.5 && f.Base >= s.Before.EndOffset: // it is being created, and not active yet
	case s.ComparesSegments():
		add(stage.Text{}, s.compaction(f), say("disk.rolled"))
	case s.TellsAges():
		add(stage.Text{}, s.AgeLabels(f.Base)...)
	default:
		add(muted, say("disk.rolled-segment"), say("disk.rolled"))
	}
	note := s.note(f)
	if s.ShowsCodecs() {
		add(bold, note)
	} else {
		add(stage.Text{Tone: stage.Traffic}, note)
	}
	if isArriving := f.Size == 0 && len(f.Seg.Batches) > 0; s.Draws("sizes") && !isArriving {
		sizes := []string{i18n.Bytes(s.In.Lang, f.Size), i18n.Size(s.In.Lang, f.Size)}
		if s.Form() != AsBytes {
			sizes = sizes[1:]
		}
		add(stage.Text{}, sizes...)
	}
	if hasOffsets && !s.ShowsCodecs() {
		add(muted, s.OffsetsOf(f)...)
	}
	if age := s.firstAge(f); age != note {
		add(muted, age)
	}
	return list
}

// TellsAges reports whether a rolled segment goes by the age of its newest record, by which
// retention goes. So it does where cleanup policies, tiers or replicas are compared.
func (s *Log) TellsAges() bool {
	return s.Form() == AsTiers || len(s.In.Cue.Scene.Cast.Topics) > 1 ||
		!s.In.Cue.Parts.HidesFollowers()
}

// AgeLabels tell that age of a rolled segment, the fullest first.
func (s *Log) AgeLabels(base int64) []string {
	seg := SegmentAt(base, append([]*log.Log{s.Now()}, LogsOf(s.Stops())...)...)
	if seg == nil {
		return []string{""}
	} else if labels := s.WholeAge(s.ClockMS() - seg.LargestTimestamp()); labels != nil {
		return labels
	}
	return []string{s.In.Say("disk.rolled-segment"), s.In.Say("disk.rolled")}
}

// WholeAge tells an age in whole days or hours: of a segment, of anything, and as a bare time. It
// is nil under an hour. One day is written as 24 h, so the second day counts in hours too.
func (s *Log) WholeAge(age int64) []string {
	age += minuteMS
	whole := age / hourMS * hourMS
	if age >= 2*dayMS {
		whole = age / dayMS * dayMS
	}
	if whole <= 0 {
		return nil
	}
	return []string{s.In.Say("disk.segment-age", "ms", whole),
		s.In.Say("disk.age", "ms", whole), i18n.Duration(s.In.Lang, whole)}
}

// renamedLabel says when a .deleted file goes, unless nobody is there to delete it.
func (s *Log) renamedLabel(f *File) stage.Text {
	s.In.Explain(view.SymbolDeleted)
	text := stage.Text{Forms: []string{log.SuffixDeleted}, Tone: stage.Bad, IsData: true}
	full, short := f.Name(), f.shortName()
	soon := " · " + s.In.Say("disk.gone-in", "ms", Calm(max(f.Due-s.ClockMS(), 0)))
	if !cluster.Up(s.In.After, s.Node) {
		soon = ""
	}
	if s.Draws("file-names") {
		text.Forms = []string{full + soon, short + soon, short, log.SuffixDeleted}
	}
	return text
}

// compaction says whether the cleaner has been through a rolled segment, and how much that holds.
func (s *Log) compaction(f *File) string {
	key, records := "disk.not-compacted", 0
	if view.SegEnd(f.Seg) <= s.Cleaning().FirstDirty {
		key = "disk.compacted"
	}
	for i := range f.Seg.Batches {
		records += int(f.Seg.Batches[i].Count)
	}
	return s.In.Say(key, "n", records)
}

// note is the highlighted part of a segment's label: the offsets that a lookup scanned, its side of
// the recovery point, the delete horizon, the age that segment.ms is compared with, or the codecs.
func (s *Log) note(f *File) string {
	if f.Size == 0 || len(f.Seg.Batches) == 0 {
		return ""
	}
	if p := s.Search; p != nil && p.Segment == f.Base && s.Scan() >= 1 {
		for i, at := range f.Seg.Positions {
			if int64(at) == eventview.LookedUp(p.Event).Position {
				return s.In.Say("disk.scanned", "from", f.Seg.Batches[i].BaseOffset,
					"to", p.Event.To)
			}
		}
	}
	var age string
	if s.Asks("ages") {
		age = s.firstAge(f)
	}
	return cmp.Or(s.flushNote(f), s.deleteHorizon(f.Seg), age, s.Codecs(f.Seg))
}

// IsAboutAge reports whether the limit that matters at the stop is segment.ms, and not
// segment.bytes.
func (s *Log) IsAboutAge() bool { return s.In.Cue.Parts.Wants("ages") && !s.After.Config.Compact }

// firstAge tells the age of a segment's first record, where ages are drawn.
func (s *Log) firstAge(f *File) string {
	if f.Size == 0 || len(f.Seg.Batches) == 0 || !s.Draws("ages") || s.After.Config.Compact {
		return ""
	}
	age, key := s.ClockMS()-f.Seg.Batches[0].MaxTimestamp, "disk.first-ago"
	if age < 0 {
		age, key = -age, "disk.first-ahead"
	}
	if age < 1000 {
		return s.In.Say("disk.first-now")
	}
	if age >= minuteMS {
		age = (age + minuteMS/2) / minuteMS * minuteMS
	}
	return s.In.Say(key, "ms", Calm(age))
}

// deleteHorizon says when the segment's first stamped batch expires, where that is drawn.
func (s *Log) deleteHorizon(seg *log.Segment) string {
	if !s.In.Cue.Parts.ShowsHere("horizon") {
		return ""
	}
	for i := range seg.Batches {
		switch horizon, ok := seg.Batches[i].DeleteHorizon(); {
		case ok && horizon <= s.ClockMS():
			return s.In.Say("disk.horizon-passed")
		case ok:
			return s.In.Say("disk.horizon-in", "ms", Calm(horizon-s.ClockMS()))
		}
	}
	return ""
}

// ShowsCodecs reports whether the picture compares batches by their codecs. That replaces their
// records, so a stop has to ask for it.
func (s *Log) ShowsCodecs() bool { return s.Asks("codecs") }

// Codecs lists those in a segment. "Uncompressed" alone is worth saying only if codecs are
// compared, or the log ends with a compressed batch.
func (s *Log) Codecs(seg *log.Segment) string {
	if !s.Draws("codecs") {
		return ""
	}
	var names []string
	plain := s.In.Say("disk.uncompressed")
	for i := range seg.Batches {
		name := plain
		if c := seg.Batches[i].Codec(); c != record.None {
			name = c.String()
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	text := strings.Join(names, " + ")
	if text == plain && s.LastCompressed(s.After.ActiveSegment()) == "" && !s.ShowsCodecs() {
		return ""
	}
	if text == plain || !s.ShowsCodecs() || len(seg.Batches) == 0 ||
		s.NamedRecords(seg.BaseOffset, view.SegEnd(seg)) == nil {
		return text
	}
	if count := int(seg.Batches[0].Count); count > 1 { // rows may differ in nothing else
		return s.In.Say("disk.in-batches", "codec", text, "n", count)
	}
	return s.In.Say("disk.one-by-one", "codec", text)
}

// LastCompressed describes the last batch of a segment if it is compressed.
func (s *Log) LastCompressed(seg *log.Segment) string {
	n := len(seg.Batches)
	if n == 0 || !s.Draws("codecs") || seg.Batches[n-1].Codec() == record.None {
		return ""
	}
	b := &seg.Batches[n-1]
	return s.In.Say("disk.last-batch", "codec", b.Codec().String(), "n", b.Size())
}

// NameAt is what ls calls the file of a base offset.
func NameAt(base int64) string { return fmt.Sprintf("%020d.log", base) }

// Name is what ls calls the file.
func (f *File) Name() string { return NameAt(f.Base) + f.suffix() }

func (f *File) shortName() string { return fmt.Sprintf("…%04d.log%s", f.Base, f.suffix()) }

func (f *File) suffix() string {
	switch {
	case f.State == stage.Renamed:
		return log.SuffixDeleted
	case f.IsFresh:
		return log.SuffixCleaned
	case f.State == stage.Staged:
		return f.Seg.Suffix
	}
	return ""
}

// Names are a file's name, and ever less of what tells it apart. Beside cells, the digits that
// differ are enough.
func (s *Log) Names(f *File) []string {
	names := []string{f.Name(), f.shortName(), fmt.Sprintf("…%04d", f.Base), fmt.Sprint(f.Base)}
	if form := s.Form(); form == AsCells || form == AsTiers {
		return names[1:]
	}
	return names
}

// OffsetsOf tells the first and the last offset of a file, the fullest form first.
func (s *Log) OffsetsOf(f *File) []string {
	i := sort.Search(len(f.Seg.Positions),
		func(i int) bool { return int64(f.Seg.Positions[i]) >= f.Size })
	if i == 0 {
		return []string{s.In.Say("disk.empty")}
	}
	return s.OffsetsWords(f.Seg.Batches[0].BaseOffset, f.Seg.Batches[i-1].LastOffset())
}

// OffsetsWords tell a first and a last offset likewise.
func (s *Log) OffsetsWords(first, last int64) []string {
	if first == last {
		return []string{s.In.Say("disk.offset", "n", first)}
	}
	return []string{s.In.Say("disk.offsets", "from", first, "to", last),
		fmt.Sprint(first, "–", last)}
}

// ConfigValue is that of a config as a person says it.
func (s *Log) ConfigValue(key, value string) string {
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil || n < 0:
		return value
	case strings.HasSuffix(key, ".ms"):
		return i18n.Duration(s.In.Lang, n)
	}
	return i18n.Number(n)
}

// Calm keeps a running clock readable: three digits are enough.
func Calm(ms int64) int64 {
	for _, unit := range [...]int64{dayMS, hourMS, minuteMS, 1000} {
		if ms >= 10*unit {
			return ms / unit * unit
		}
	}
	if ms > 1000 {
		return ms / 100 * 100
	}
	return ms
}
