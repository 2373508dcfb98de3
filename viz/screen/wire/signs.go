package wire

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// sign is a wait of the producer, or something that happens to it.
type sign struct {
	column
	text, config string // the config is its cause
	tone         view.Tone
	shown        float32
	step         int
	// level is -1 and 1 for the upper and the lower of two in one column.
	level float32

	// waits makes it a bar. The wait has lasted for span, and is silent if a response is due.
	waits, silent, timedOut bool
	span                    api.Time
	retries                 int // that happened in it and are not drawn
}

const (
	// waitLeast is the shortest wait that is drawn as one. It takes waitLong right after another
	// event of the producer, and idleLeast if there is nothing to send.
	waitLeast = api.Time(45 * api.Millisecond)
	waitLong  = api.Time(api.Second)
	idleLeast = api.Time(api.Hour)
	// waitWidthLeast has room for a duration.
	waitWidthLeast = 66
)

// latestSign is the sign with which the plot ends, or nil.
func (p *plot) latestSign() *sign {
	if n := len(p.signs); n > 0 && p.signs[n-1].end()+p.gap >= p.free {
		return p.signs[n-1]
	}
	return nil
}

func (p *plot) placeSign(s *sign, width float32) {
	if above := p.latestSign(); p.stacked && above != nil && above.level == 0 &&
		s.tone != view.ToneFlight {
		above.level, s.level = -1, 1
		p.free, width = above.from, max(width, above.width)
		above.width = width
	}
	s.column = p.next(width, s.shown)
	p.signs = append(p.signs, s)
}

// addWait adds or lengthens a wait if much time has passed since the latest mark.
func (p *plot) addWait(until api.Time) {
	span, s := until-p.last.At, p.latestSign()
	continues := s != nil && s.waits && !s.timedOut
	switch {
	case p.untimed || p.last.Step == 0 || span < waitLeast:
		return
	case span < idleLeast && !p.pendingAfter(p.last.Step):
		return
	case s != nil && !continues && span < waitLong:
		return
	case !continues:
		s = &sign{waits: true, tone: view.ToneWait, shown: 1,
			silent: s == nil && p.awaitsResponse()}
		p.placeSign(s, p.waitWidth(s))
	}
	s.span += span
	s.retries += p.folded
	s.step, p.folded = p.last.Step, 0
}

func (p *plot) waitWidth(s *sign) float32 {
	const backoffMost = 112
	if s.silent {
		return draw.Lerp(waitWidthLeast, p.wait, p.shareOfTimeout())
	}
	return min(p.wait, backoffMost)
}

// shareOfTimeout is how much of request.timeout.ms the latest request waits for its response.
func (p *plot) shareOfTimeout() float32 {
	t, producer := p.trips[len(p.trips)-1], cluster.Producer(p.in.After, p.client)
	if t.Returned.Step == 0 || producer == nil {
		return 1
	}
	waited := (t.Returned.At - t.Sent.At).MS()
	return min(float32(waited)/float32(max(producer.Client.Config.RequestTimeoutMS, 1)), 1)
}

// awaitsResponse reports whether the latest request is unanswered as of the latest mark.
func (p *plot) awaitsResponse() bool {
	if len(p.trips) == 0 {
		return false
	}
	returned := p.trips[len(p.trips)-1].Returned.Step
	return returned == 0 || returned > p.last.Step
}

// measureBackoff lets the wait before a retry count from the error that caused it.
func (p *plot) measureBackoff(r *requestlog.Request) {
	if s := p.latestSign(); s != nil && s.waits && r.Previous >= 0 {
		if back := p.history.Requests[r.Previous].Returned; back.Step > 0 {
			s.span = max(s.span, r.Sent.At-back.At)
		}
	}
}

// pendingAfter reports whether the producer has a batch without a result after a step.
func (p *plot) pendingAfter(step int) bool {
	return slices.ContainsFunc(p.in.Overview.Deliveries.Batches, func(b view.Batch) bool {
		return b.Client == p.client && b.Made <= step && (b.Ended == 0 || b.Ended > step)
	})
}

func (p *plot) addSign(m *requestlog.Mark) {
	for _, t := range p.trips {
		answered := t.Answered.Step > 0 && t.Answered.Step < m.Step
		if m.Kind != requestlog.GaveUp && !t.closed && answered {
			t.late = m.Kind == requestlog.TimedOut
			p.close(t)
		}
	}
	p.holdEnded(m.Step)
	s := p.signOf(m)
	switch wait := p.latestSign(); {
	case m.Kind == requestlog.TimedOut && p.untimed: // the retry tells it
	case m.Kind == requestlog.TimedOut && wait != nil && wait.waits:
		wait.timedOut, wait.config, wait.step = true, s.config, s.step
	default:
		if m.Kind == requestlog.Crashed {
			p.passResponses()
		}
		p.placeSign(s, logview.Marker{Label: s.text}.Width(p.T))
	}
}

func (p *plot) signOf(m *requestlog.Mark) *sign {
	s := &sign{tone: view.ToneGone, shown: p.reached(m.Moment), step: m.Step}
	switch m.Kind {
	case requestlog.TimedOut:
		s.text, s.config, s.tone = "requests.timeout", "request.timeout.ms", view.ToneWait
	case requestlog.Disconnected:
		s.text, s.tone = "requests.disconnected", view.ToneWait
	case requestlog.GaveUp:
		s.text = "requests.gave-up"
		if m.Cause.Why == why.FailDeadline {
			s.config = "delivery.timeout.ms"
		}
	case requestlog.Crashed:
		s.text = "requests.crashed"
	default:
		s.text, s.tone = "requests.restarted", view.TonePlain
	}
	s.text = p.in.Say(s.text)
	return s
}

// addStanding ends the plot with where the producer stands: it has begun to wait, or has an
// acknowledgement at last.
func (p *plot) addStanding() {
	if p.untimed || len(p.trips) == 0 {
		return
	}
	t := p.trips[len(p.trips)-1]
	lost := theme.Phase(p.reached(t.Lost), landed, 1) // the wait follows the cross
	returned := p.reached(t.Returned)
	pending, before := p.pendingAfter(p.step), p.latestSign()
	delayed := before == nil && t.Previous >= 0 || before != nil && before.silent
	awaitsFirstSign := pending && before == nil
	switch {
	case awaitsFirstSign && (lost > 0 || returned >= 1 && p.backsOff()):
		s := &sign{waits: true, silent: lost > 0, tone: view.ToneWait, shown: cmp.Or(lost, 1),
			step: p.step}
		p.placeSign(s, p.waitWidth(s))
	case !pending && returned > 0 && delayed && t.Code == errcode.None:
		s := &sign{text: p.in.Say("requests.ok-offset", "n", t.Verdict.From), tone: view.ToneFlight,
			shown: returned, step: t.Returned.Step}
		if p.stacked {
			s.text = p.in.Say("requests.ok")
		}
		p.placeSign(s, logview.Marker{Label: s.text}.Width(p.T))
	}
}

func (p *plot) backsOff() bool {
	waits := func(r row) bool { return r.state == rowWaits && p.left(&r) > 0 }
	return slices.ContainsFunc(p.rowsOf(p.in.After, p.step, p.client), waits) ||
		p.in.Phase < 1 && slices.ContainsFunc(p.rowsOf(p.in.Before, p.step-1, p.client), waits)
}

func (d *diagram) drawSign(i int, s *sign) {
	id, lane := fmt.Sprint("sign ", i), d.box(s.column, d.sender.cells)
	b := around(lane.Mid(), draw.P(lane.W, logview.BarHeight))
	if s.level != 0 {
		b.Y = lane.Bottom() - b.H + min(s.level, 0)*(b.H+1)
	}
	d.inView(b, s.shown, func() {
		if s.waits {
			d.drawWait(id, s, b)
		} else {
			marker := logview.Marker{ID: id, Label: s.text, Tint: d.in.Pair(s.tone), Hollow: true}
			marker.Badge(d.Kit, b.Mid())
		}
		hasTag := s.config != "" && !(d.timed && s.waits)
		if hasTag && (d.restsAtNew(s) || d.in.Cue.Quotes(s.config)) {
			d.tag(b, d.in.Pair(s.tone).Edge, s.config)
		}
	})
}

// restsAtNew reports whether the picture rests at a sign that is new since the last stop.
func (d *diagram) restsAtNew(s *sign) bool {
	return s == d.latestSign() && s.step > d.in.Cue.From && d.in.Phase >= 1
}

// drawWait draws a wait as a bar. Where a strip measures the time, a running wait has no number.
func (d *diagram) drawWait(id string, s *sign, b draw.Box) {
	bar := logview.Bar{ID: id, Tint: d.T.Wait, Names: subject.PartPrefix + "wait"}
	span := i18n.Duration(d.in.Lang, twoDigits(s.span.MS()))
	switch {
	case d.timed && s.timedOut:
		bar.Labels = []string{d.in.Say("requests.timed-out"), d.in.Say("requests.timeout")}
	case d.timed && s.silent && s.span > 0 && s != d.latestSign():
		bar.Labels = []string{d.in.Say("requests.waits", "time", span), span}
	case s.silent && (d.timed || s.span == 0):
		bar.Labels = []string{d.in.Say("requests.awaits"), d.in.Say("requests.waiting")}
	case d.timed || s.span == 0:
		bar.Labels = []string{d.in.Say("requests.waiting")}
	case s.retries > 0 && d.in.InSteps && !s.silent: // a step tells of the pauses between them
		bar.Labels = []string{d.in.Say("requests.retrying", "time", span), span}
	case s.silent:
		bar.Labels = []string{d.in.Say("requests.silence", "time", span),
			d.in.Say("requests.waits", "time", span), span}
	default:
		bar.Labels = []string{d.in.Say("requests.waits", "time", span), span}
	}
	if s.step <= d.in.Cue.From && s != d.latestSign() {
		bar.Tint = theme.Pair{Fill: d.T.Panel, Edge: d.T.Mute}
	}
	bar.Draw(d.Kit, b)
	if s.retries > 0 {
		d.tag(b, bar.Tint.Edge, d.in.Say("requests.retries", "n", s.retries))
	}
}

// twoDigits rounds a number to two significant digits.
func twoDigits(n int64) int64 {
	unit := int64(1)
	for n/unit >= 100 {
		unit *= 10
	}
	return (n + unit/2) / unit * unit
}
