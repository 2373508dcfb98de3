package disk

import (
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

const minuteMS, hourMS, dayMS = 60_000, 3_600_000, 86_400_000

func (s *shot) policy() string {
	var names []string
	if s.after.Config.Compact {
		names = append(names, "compact")
	}
	if s.after.Config.Delete {
		names = append(names, "delete")
	}
	return strings.Join(names, ",")
}

// byPolicy reports whether their cleanup policies tell several topics apart.
func (l *layout) byPolicy() bool {
	var seen []string
	for _, s := range l.stops[:min(l.topics, len(l.stops))] {
		if slices.Contains(seen, s.policy()) {
			return false
		}
		seen = append(seen, s.policy())
	}
	return len(seen) > 1
}

// title names one of several topics.
func (s *shot) title() word {
	title := word{cluster.TopicName(s.in.After, s.topic), s.nameWords()}
	if s.layout.byPolicy() {
		title.text = s.policy()
	}
	return title
}

func (s *shot) titleWidth() float32 {
	const most = 150
	title := s.title()
	return min(title.w.Width(title.text)+2, most)
}

// drawTitle writes the name of one of several topics, which selects its broker.
func (s *shot) drawTitle(target nodeview.Target) {
	b := s.rowBox(headRow)
	if s.layout.inColumns() {
		b = s.besideLog()
	}
	b.W = s.titleWidth()
	title := s.title()
	s.write(b, title.text, title.w)
	target.Mark(s.Kit, b.Pad(0, (b.H-nodeview.NameHeight)/2).Pad(-4, 0))
}

// inStep reports whether several topics get their records and roll their segments together.
func (l *layout) inStep() bool {
	for i, s := range l.stops {
		own, first := s.after.ActiveSegment(), l.stops[i-i%l.topics].after.ActiveSegment()
		apart := own.LargestTimestamp() - first.LargestTimestamp()
		if own.BaseOffset != first.BaseOffset || own.Size != first.Size ||
			max(apart, -apart) > minuteMS {
			return false
		}
	}
	return l.topics > 1
}

// sharesLabels reports whether one row above all topics labels their segments.
func (l *layout) sharesLabels() bool { return l.grid != nil && l.grid.sharedLabels }

// sharedLabels writes the age of each segment's newest record, by which retention goes.
func (s *shot) sharedLabels() {
	g := s.layout.grid.placed(s.logBox())
	row := draw.B(s.box.X, s.box.Y-labelHeight-2, s.box.W, labelHeight)
	words := s.T.Words(s.px).In(s.T.Mute)
	if s.layout.inColumns() && s.layout.byPolicy() {
		logview.Whole(s.Kit, draw.B(row.X+s.layout.padding, row.Y, s.layout.left, row.H), words,
			"cleanup.policy")
	}
	for _, slots := range segmentsOf(g.span(0, s.now().EndOffset, false)) {
		track := g.tracks(slots)[0].Pad(-segmentGap, 0)
		style := words.At(draw.Middle)
		if slots[0].From < s.now().LogStart {
			style = style.Bold().In(s.T.Wait.Edge)
		}
		b := draw.B(track.X, row.Y, track.W, row.H)
		logview.Note(s.Kit, name(&file{base: slots[0].From}), b, func() {
			logview.Whole(s.Kit, b, style, s.ageLabels(slots[0].From)...)
		})
	}
}

// ageLabels tell the age of a segment, the fullest first.
func (s *shot) ageLabels(base int64) []string {
	if base == s.activeFile().base {
		return []string{s.in.Say("disk.active-segment"), s.in.Say("stage.active")}
	}
	seg := segmentAt(base, append([]*log.Log{s.now()}, logsOf(s.layout.stops)...)...)
	if seg == nil || s.idle {
		return nil
	}
	if labels := s.wholeAge(s.clockMS() - seg.LargestTimestamp()); labels != nil {
		return labels
	}
	return []string{s.in.Say("disk.rolled-segment"), s.in.Say("disk.rolled")}
}

// wholeAge tells an age in whole days or hours: of a segment, of anything, and as a bare time. It
// is nil under an hour. One day is written as 24 h, so the second day counts in hours too.
func (s *shot) wholeAge(age int64) []string {
	age += minuteMS
	whole := age / hourMS * hourMS
	if age >= 2*dayMS {
		whole = age / dayMS * dayMS
	}
	if whole <= 0 {
		return nil
	}
	return []string{s.in.Say("disk.segment-age", "ms", whole),
		s.in.Say("disk.age", "ms", whole), i18n.Duration(s.in.Lang, whole)}
}

// expiredBadge stands on the lower edge of a deleted segment that has no label of its own.
func (s *shot) expiredBadge(track, under draw.Box) {
	badge := logview.Marker{ID: "expired", Label: s.in.Say("disk.expired-badge"), Tint: s.T.Wait}
	if badge.Width(s.T) <= track.W && under.H >= theme.Tiny {
		badge.Badge(s.Kit, draw.P(track.Mid().X, track.Bottom()+logview.MarkerHeight/4))
	}
}

// besideLog is the row in which words stand level with the records of one of several topics.
func (s *shot) besideLog() draw.Box {
	b := s.rowBox(recordsRow)
	if s.layout.sharesLabels() {
		b.H = min(b.H, max(s.layout.grid.lines[0].track.H, s.layout.outcome.Y))
	}
	return b
}
