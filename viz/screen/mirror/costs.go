package mirror

import (
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// showsCosts reports whether the stop has the strip of loss and downtime or, where both kinds of
// replication run, their table.
func (s *scene) showsCosts() bool {
	return s.in.Cue.Parts.Names(partCosts) || s.comparesTools() && s.in.Cue.Parts.Shows(partCosts)
}

func (s *scene) comparesTools() bool { return s.link != nil && s.relays != nil && !s.isLive() }

func (p *planner) costsPart() part {
	const tableRows, tableRowsNarrow = 3, 5
	const strip = partsApart + labelRow + logview.BarHeight
	row := part{Name: partCosts, Size: strip + labelRow, Least: strip, Priority: keepCosts,
		Draw: (*scene).drawCosts}
	if p.anyStop((*scene).comparesTools) {
		row.Size, row.Least = tableRowsNarrow*labelRow+partsApart, 0
		if p.wide {
			row.Size = tableRows*labelRow + 2*partsApart
		}
	}
	return row
}

func (s *scene) drawCosts(b draw.Box) {
	if !s.showsCosts() || s.in.Cue.Question && s.comparesTools() {
		return
	}
	_, b = b.CutTop(partsApart, 0)
	logview.Part(s.Kit, partCosts, b, func() {
		switch all := s.account().switchovers; {
		case s.comparesTools():
			s.costTable(b)
		case len(all) > 0:
			s.drawSwitchover(b, all[len(all)-1])
		default:
			s.drawRisk(b)
		}
	})
}

// isBrief reports whether a time would be rounded to 0 s.
func isBrief(span api.Span) bool { return span < api.Second/2 }

// seconds writes a time in whole seconds. The sandbox writes it as its card does.
func (s *scene) seconds(span api.Span) string {
	whole := (span + api.Second/2) / api.Second
	switch {
	case isBrief(span):
		return s.in.Say("sites.under-second")
	case s.isLive():
		return s.in.Say("mirror.bill-time", "n", (whole * api.Second).MS())
	case span >= 2*api.Minute:
		return s.in.Say("mirror.bill-time", "n", span.MS())
	}
	return s.in.Say("sites.seconds", "n", int64(whole))
}

// drawRisk says what the failure of the writing site would cost now.
func (s *scene) drawRisk(b draw.Box) {
	risk := s.account().risks[s.told().WritingSite()]
	o := subject.Outcome{Text: s.in.Say("sites.risk-none"),
		Note: s.in.Say("sites.if-fails", "site", cluster.Letter(s.told().WritingSite()))}
	onlyInTransit := s.scale() > 1 && risk.Records == 1 && risk.Span < api.Second
	if risk.Records > 0 && !onlyInTransit {
		o.Tone = subject.Warn
		o.Text = s.in.Say("sites.risk", "n", risk.Records*s.scale(), "time", s.seconds(risk.Span))
		if isBrief(risk.Span) {
			o.Text = s.in.Say("sites.risk-brief", "n", risk.Records*s.scale())
		}
	} else if s.scale() > 1 { // fewer are not simulated
		o.Text = s.in.Say("sites.risk-under", "n", s.scale())
	}
	verdict.Write(s.Kit, o, b)
}

// drawSwitchover draws one line of time: the writes that were not copied, the failure, and the time
// without writes. Both sides have one scale, as far as their words allow.
func (s *scene) drawSwitchover(b draw.Box, over world.Switchover) {
	const end, lossShare = 26, 0.4
	say := s.in.Say
	heads, rest := b.CutTop(labelRow, 0)
	bar, feet := rest.CutTop(logview.BarHeight, 1)
	before, after := bar.CutLeft(float32(bar.W*lossShare), 0)
	perTime := min((before.W-end)/float32(max(over.MissingFor, api.Second)),
		(after.W-end)/float32(max(over.Downtime, s.longestDowntime())))
	missing, copied := before.CutRight(float32(over.MissingFor)*perTime, 0)
	down, resumed := after.CutLeft(float32(over.Downtime)*perTime, 0)
	segment := func(id string, b draw.Box, tint theme.Pair, labels ...string) {
		if b.W >= 1 {
			logview.Bar{ID: id, Tint: tint, Labels: labels}.Draw(s.Kit, b)
		}
	}
	from, to := cluster.Letter(over.From), cluster.Letter(max(over.To, 0))
	segment("copied", copied, s.T.Site(over.From), say("sites.copied"), from)
	segment("missing", missing, s.T.Gone, say("sites.not-copied"))
	segment("downtime", down, s.T.Wait, say("mirror.bill-closed"))
	if over.To >= 0 {
		segment("resumed", resumed, s.T.Site(over.To), say("sites.writes-in", "site", to), to)
	}
	words := s.T.Words(theme.Lead).Bold()
	left, right := heads.CutLeft(before.W-sitePadding, 2*sitePadding)
	n, span := over.Missing*s.scale(), s.seconds(over.MissingFor)
	gone := words.In(s.T.Gone.Edge).At(draw.End)
	switch {
	case n > 0 && isBrief(over.MissingFor):
		logview.Whole(s.Kit, left, gone, say("sites.missing-brief", "n", n),
			say("sites.missing-short", "time", i18n.Number(n)))
	case n > 0:
		logview.Whole(s.Kit, left, gone, say("sites.missing-then", "n", n, "time", span),
			say("sites.missing", "n", n, "time", span), say("sites.missing-short", "time", span))
	default:
		logview.Whole(s.Kit, left, words.In(s.T.Live.Edge).At(draw.End), say("sites.all-copied"))
	}
	logview.Whole(s.Kit, right, words.In(s.T.Wait.Edge),
		say("sites.downtime", "time", s.seconds(over.Downtime)))
	s.At(draw.Fx, func() {
		s.Line(draw.Edge(s.T.Ink, 2.5), draw.P(after.X, heads.Y+2), draw.P(after.X, feet.Y))
	})
	event := say("sites.fails", "site", from)
	if feet.H >= textLeast-1 {
		if over.FailedAt == 0 {
			event = say("sites.last-write", "site", from)
		}
		feet.W = 2 * before.W
		logview.Whole(s.Kit, feet, s.T.Words(theme.Body).At(draw.Middle), event)
	}
}

// longestDowntime is the greatest of the scene, so that its bar grows on a scale that holds still.
func (s *scene) longestDowntime() api.Span {
	type key struct{ room *layout }
	if s.isLive() {
		return api.Minute
	}
	return view.Once(s.in, key{room: s.room}, func() api.Span {
		longest := 10 * api.Second
		for _, stop := range s.room.stops {
			if all := stop.account().switchovers; len(all) > 0 {
				longest = max(longest, all[len(all)-1].Downtime)
			}
		}
		return longest
	})
}
