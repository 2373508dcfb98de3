package wire

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/view/requestlog"
)

// roundTrips is the part "round-trips": the requests of a scene, with a row for each
// of the first two producers that sent any. The rows have one scale, and start together.
//
//	1 request in flight    2 responses in 40 ms
//	Producer  ╲      ╱✓╲      ╱✓
//	Broker 1   ━━━━━━   ━━━━━━
type roundTrips struct {
	*diagram
	axis   draw.Box
	span   api.Span // of the whole axis
	origin api.Time // of the row that is being drawn
}

// The sizes of the part, in points.
const (
	tripRowLeast, tripRowHeight                   = 54, 130
	tripHeadWidth, tripLine, tripCheck, tripApart = 84, 20, 6.5, 3.5
)

// tripSteps are the steps of the scene or, in a file without scenes, those since the previous stop.
func tripSteps(in *view.Input) (from, to int) {
	if in.Cue.Scene.Name == "" {
		return in.Cue.From, in.Cue.To
	}
	to = in.Cue.To
	for _, stop := range in.Stops() {
		if stop.Overview == in.Overview { // and not the run of another value of the control
			to = max(to, stop.Cue.To)
		}
	}
	return in.Cue.Scene.From, to
}

// tripRows groups the requests of those steps by producer, and returns the longest row's span.
func tripRows(in *view.Input) (rows [][]*requestlog.Request, span api.Span) {
	all := in.Overview.Deliveries.Requests.Requests
	from, to := tripSteps(in)
	for i := range all {
		r := &all[i]
		if r.Sent.Step <= from || r.Sent.Step > to || r.ByHand ||
			cluster.Producer(in.Cue.End, r.Client) == nil {
			continue
		}
		row := slices.IndexFunc(rows,
			func(row []*requestlog.Request) bool { return row[0].Client == r.Client })
		if row < 0 && len(rows) < 2 {
			row, rows = len(rows), append(rows, nil)
		}
		if row >= 0 {
			rows[row] = append(rows[row], r)
			last := max(r.Arrived.At, r.Answered.At, r.Returned.At)
			span = max(span, api.Span(last-rows[row][0].Sent.At))
		}
	}
	return rows, span
}

func (s *scene) drawRoundTrips(area draw.Box) {
	rows, span := tripRows(s.in)
	t := roundTrips{diagram: &diagram{plot: &plot{scene: s}}, span: span}
	var table fit.Table[roundTrips]
	for _, row := range rows {
		name := s.in.Cue.End.Name(row[0].Client)
		outcome := s.in.OutcomeRoom(area.W, name).Y
		table = append(table, fit.Part[roundTrips]{Name: "round-trips", Priority: fit.Essential,
			Size: tripRowHeight + outcome, Least: tripRowLeast + outcome,
			Draw: func(t roundTrips, b draw.Box) { t.drawSender(name, row, b) }})
	}
	plan := table.Fit(area.H-tripLine, s.in.Demands())
	s.in.Report(plan.Shortage)
	if span == 0 || len(plan.Dropped) > 0 {
		s.drawRequests(area)
		return
	}
	t.axis = draw.B(area.X+tripHeadWidth, area.Y+plan.Total()-footerGap,
		area.W-tripHeadWidth-2*tripCheck, tripLine)
	plan.Draw(t, area)
	words := s.T.Words(theme.Body).In(s.T.Mute)
	s.At(draw.Labels, func() {
		s.TextIn(t.axis, "0", words)
		s.TextIn(t.axis, s.in.Say("requests.time"), words.At(draw.Middle))
		s.TextIn(t.axis, i18n.Duration(s.in.Lang, span.MS()), words.At(draw.End))
	})
}

func (t roundTrips) x(at api.Time) float32 {
	return t.axis.X + t.axis.W*float32(at-t.origin)/float32(t.span)
}

// stretchOf returns where something begins and ends, and how much of it has happened by now.
func (t roundTrips) stretchOf(begins, ends requestlog.Moment) (from, to, done float32) {
	start, end := float64(begins.At.Since()), float64(ends.At.Since())
	if begins.Step == 0 || ends.Step == 0 || start > t.clock {
		return 0, 0, 0
	}
	done = theme.Clamp(float32((t.clock - start) / max(end-start, 1)))
	return t.x(begins.At), t.x(ends.At), done
}

func (t roundTrips) drawSender(name string, requests []*requestlog.Request, b draw.Box) {
	t.origin = requests[0].Sent.At
	b.H -= logview.RecordGap
	actor.Producer(t.in, t.in.After, name).Draw(t.Kit, b, b, func(k ui.Kit) {
		outcome, rest := b.CutBottom(t.in.OutcomeRoom(b.W, name).Y, 0)
		logview.Note(k, "round trips", rest, func() { t.drawRow(requests, rest) })
		t.in.DrawOutcome(k, outcome.Shift(0, -2), name)
	})
}

func (t roundTrips) drawRow(requests []*requestlog.Request, b draw.Box) {
	title := draw.B(b.X+7, b.Y+2, b.W-14, tripLine)
	inset := min(max(b.H/8, tripLine/2), tripLine)
	top, bottom := title.Bottom()+inset, b.Bottom()-inset
	acknowledged, elapsed := 0, api.Span(0)
	for i, r := range requests {
		// Requests that leave together stand side by side.
		together := i - slices.IndexFunc(requests,
			func(o *requestlog.Request) bool { return o.Sent.At == r.Sent.At })
		shift := float32(together) * tripApart
		isSending := t.isTold(r, r.Message, shift, top, bottom)
		if from, to, done := t.stretchOf(r.Sent, r.Arrived); done > 0 && !isSending {
			start := draw.P(from+shift, top)
			tip := between(start, draw.P(to+shift, bottom), done)
			t.namedArrow(subject.AnyRequest, i, start, tip, func() {
				t.drawArrow(draw.Edge(t.T.Flight.Edge, 1.4), start, tip, done >= 1)
			})
		}
		if from, to, done := t.stretchOf(r.Handled, r.Answered); done > 0 {
			busy := draw.B(from, bottom, (to-from)*done, 5)
			t.At(draw.Boxes, func() { t.Rect(busy, t.T.Wait.Style(1, 2).MayCross()) })
		}
		from, to, done := t.stretchOf(r.Answered, r.Returned)
		isTold := t.isTold(r, r.Response, 0, bottom, top)
		if done <= 0 || r.Code != errcode.None {
			continue
		}
		start, end := draw.P(from, bottom), draw.P(to, top)
		tip := between(start, end, done)
		t.namedArrow(subject.AnyResponse, i, start, tip, func() {
			if !isTold {
				t.drawArrow(draw.Edge(t.T.Live.Edge, 1.3).Dashed(5, 4), start, tip, false)
			}
		})
		if done >= 1 {
			acknowledged, elapsed = acknowledged+1, api.Span(r.Returned.At-t.origin)
			t.At(draw.Fx, func() {
				t.Circle(end, tripCheck, t.T.Live.Style(1.4, 0).MayCross())
				t.Icon(ui.Check, end, tripCheck+1, t.T.Live.Edge)
			})
		}
	}
	words := t.T.Words(theme.Body).In(t.T.Mute)
	if bottom-top >= tripLine {
		leader := t.in.Say("stage.broker", "n", cluster.Number(requests[0].Broker))
		head := draw.B(title.X, top-tripLine/2+2, tripHeadWidth-9, tripLine-4)
		logview.Whole(t.Kit, head, words, t.in.Say("requests.producer"))
		head = head.Shift(0, bottom-top)
		if bottom-top >= 2*tripLine { // there is room to say what the bars mean
			logview.Whole(t.Kit, head, words.In(t.T.Wait.Edge), t.in.Say("requests.busy"))
			head = head.Shift(0, -head.H)
		}
		logview.Whole(t.Kit, head, words, leader)
	}
	limit := cluster.Producer(t.in.Cue.End, requests[0].Client).Client.Config.MaxInFlight
	left, right := title.CutLeft(title.W*0.45, 0)
	logview.Whole(t.Kit, left, t.T.Words(theme.Body).Bold(),
		t.in.Say("requests.in-flight", "n", int(limit)))
	if acknowledged > 0 {
		logview.Whole(t.Kit, right, words.Bold().In(t.T.Live.Edge).At(draw.End),
			t.in.Say("requests.acknowledged", "n", acknowledged, "time", elapsed.MS()))
	}
}
