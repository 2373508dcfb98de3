package costs

import (
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// diagram gives a canvas the methods of this package.
type diagram struct{ *sitecanvas.Canvas }

// Draw does nothing unless the stop Shows them.
func Draw(c *sitecanvas.Canvas, b draw.Box) { diagram{c}.drawCosts(b) }

// Shows reports whether the stop has the strip of loss and downtime or, where both kinds of
// replication run, their table.
func Shows(s *sitelogs.Sites) bool {
	return s.In.Cue.Parts.Names(sitelogs.PartCosts) || s.ComparesTools() &&
		s.In.Cue.Parts.Shows(sitelogs.PartCosts)
}

func (s diagram) drawCosts(b draw.Box) {
	if !Shows(s.Sites) || s.In.Cue.Question && s.ComparesTools() {
		return
	}
	_, b = b.CutTop(sitecanvas.PartsApart, 0)
	logview.Part(s.Kit, sitelogs.PartCosts, b, func() {
		switch all := s.Account().Switchovers; {
		case s.ComparesTools():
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
func (s diagram) seconds(span api.Span) string {
	whole := (span + api.Second/2) / api.Second
	switch {
	case isBrief(span):
		return s.In.Say("sites.under-second")
	case s.IsLive():
		return s.In.Say("mirror.bill-time", "n", (whole * api.Second).MS())
	case span >= 2*api.Minute:
		return s.In.Say("mirror.bill-time", "n", span.MS())
	}
	return s.In.Say("sites.seconds", "n", int64(whole))
}

// drawRisk says what the failure of the writing site would cost now.
func (s diagram) drawRisk(b draw.Box) {
	risk := s.Account().Risks[s.Told().WritingSite()]
	o := subject.Outcome{Text: s.In.Say("sites.risk-none"),
		Note: s.In.Say("sites.if-fails", "site", cluster.Letter(s.Told().WritingSite()))}
	onlyInTransit := s.Scale() > 1 && risk.Records == 1 && risk.Span < api.Second
	if risk.Records > 0 && !onlyInTransit {
		o.Tone = subject.Warn
		o.Text = s.In.Say("sites.risk", "n", risk.Records*s.Scale(), "time", s.seconds(risk.Span))
		if isBrief(risk.Span) {
			o.Text = s.In.Say("sites.risk-brief", "n", risk.Records*s.Scale())
		}
	} else if s.Scale() > 1 { // fewer are not simulated
		o.Text = s.In.Say("sites.risk-under", "n", s.Scale())
	}
	verdict.Write(s.Kit, o, b)
}

// drawSwitchover draws one line of time: the writes that were not copied, the failure, and the time
// without writes. Both sides have one scale, as far as their words allow.
func (s diagram) drawSwitchover(b draw.Box, over world.Switchover) {
	const end, lossShare = 26, 0.4
	say := s.In.Say
	heads, rest := b.CutTop(sitecanvas.LabelRow, 0)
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
	left, right := heads.CutLeft(before.W-sitecanvas.SitePadding, 2*sitecanvas.SitePadding)
	n, span := over.Missing*s.Scale(), s.seconds(over.MissingFor)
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
	if feet.H >= sitecanvas.TextLeast-1 {
		if over.FailedAt == 0 {
			event = say("sites.last-write", "site", from)
		}
		feet.W = 2 * before.W
		logview.Whole(s.Kit, feet, s.T.Words(theme.Body).At(draw.Middle), event)
	}
}

// longestDowntime is the greatest of the scene, so that its bar grows on a scale that holds still.
func (s diagram) longestDowntime() api.Span {
	type key struct{ first *sitelogs.Sites }
	if s.IsLive() {
		return api.Minute
	}
	return view.Once(s.In, key{first: s.Stops[0]}, func() api.Span {
		longest := 10 * api.Second
		for _, stop := range s.Stops {
			if all := stop.Account().Switchovers; len(all) > 0 {
				longest = max(longest, all[len(all)-1].Downtime)
			}
		}
		return longest
	})
}
