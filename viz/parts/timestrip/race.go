package timestrip

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/interval"
	"highwater/text/i18n"
)

// Race is the intervals of a stop, as they stand at a moment on the way there.
type Race struct {
	// Intervals has first the one that races, and then its limits. Names has the name of the broker
	// or client of each.
	Intervals []interval.Interval
	Names     []string
	Step      int      // the last complete one
	Now, End  api.Time // the time on display, and that of the stop
	// Harmless says that the outcome is good, so that no limit was missed. Undecided says that a
	// question is open, which the strip must not answer.
	Harmless, Undecided bool

	// Slider may be nil. Ticks has its values, and Others the intervals of the run with each.
	// Until those are known, the lanes only have their names.
	Slider *Slider
	Ticks  []Tick
	Others [][]interval.Interval

	Texts *i18n.Texts
	Lang  i18n.Lang
}

// Of lays out a race. A slider that does not lengthen its first interval gets an axis of its own.
func Of(r Race) *Strip {
	ends := r.sliderEnds()
	if r.Slider != nil && ends == nil || r.Slider.isPressed() {
		return r.withPlainSlider()
	}
	s := &Strip{Slider: r.Slider, Ticks: r.Ticks, hint: r.Texts.Say(r.Lang, "strip.drag")}
	a, toScale := r.scaledAxis(ends)
	s.waitOutside = toScale
	if !toScale {
		a = r.axis(ends)
	}
	s.unsigned = r.isOutage() // its bar has words instead
	if r.Slider == nil {
		s.Ticks = a.ticks(r.Lang)
	}
	for i, end := range ends {
		s.Ticks[i].At = a.at(end)
	}
	s.bends = a.bends(s.Ticks, ends)
	if r.isAge() {
		s.Lanes = []Lane{r.ageLane(a)}
		s.followsClock = r.Slider != nil && r.Slider.Ahead && len(s.Lanes[0].Bars) > 0
		return s
	}
	for i := len(r.Intervals) - 1; i > 0; i-- {
		s.Lanes = append(s.Lanes, r.limitLane(i, a))
	}
	if r.isLimit(0) {
		s.Lanes = append(s.Lanes, r.limitLane(0, a))
	} else {
		s.Lanes = append(s.Lanes, r.racingLane(a))
	}
	return s
}

func (r *Race) withPlainSlider() *Strip {
	s := Plain(*r.Slider, r.Ticks)
	if (r.Others != nil || r.Slider.isPressed()) && len(r.Intervals) > 0 {
		alone := *r
		alone.Slider, alone.Ticks, alone.Others = nil, nil, nil
		s.Above = Of(alone)
		return s
	}
	for i := 1; i < len(r.Intervals) && !r.isAge(); i++ {
		s.Lanes = slices.Insert(s.Lanes, 0, r.emptyLane(i))
	}
	return s
}

func (r *Race) isOutage() bool {
	return len(r.Intervals) > 0 && r.Intervals[0].Kind == interval.Offline
}

// isLimit reports whether an interval is drawn as a limit. The first is, if it races nothing and a
// setting fixes its length.
func (r *Race) isLimit(i int) bool {
	return i > 0 ||
		len(r.Intervals) == 1 && r.Slider == nil && roomFor(&r.Intervals[0]) != forLength
}

// sliderEnds is where the first interval would end with each of the slider's values. It is nil
// unless each value makes it longer.
func (r *Race) sliderEnds() (ends []api.Time) {
	for i, other := range r.Others {
		if len(other) == 0 || len(other) != len(r.Intervals) || other[0].From.Step == 0 {
			return nil
		}
		end := r.handleTime(&other[0])
		if i > 0 && end <= ends[i-1] {
			return nil
		}
		ends = append(ends, end)
	}
	return ends
}

// handleTime is where the slider's bar ends for the first interval of some run. If not even the
// least value ends that interval, the slider moves how long it has lasted by the stop.
func (r *Race) handleTime(v *interval.Interval) api.Time {
	start := r.Intervals[0].From.At
	if length, ended := v.Length(); ended {
		return start.Add(length)
	}
	if _, ended := r.Others[0][0].Length(); !ended {
		return start + v.AtStop.At - v.From.At
	}
	return api.Never
}

// scaledAxis is for a slider that races one limit of two parts.
func (r *Race) scaledAxis(ends []api.Time) (a axis, ok bool) {
	limit, twoParts := r.limitToWiden()
	if !twoParts || r.Slider == nil || len(r.Intervals) != 2 {
		return nil, false
	}
	first, last := r.extent()
	return scaled(first, ends, last, limit)
}

func (r *Race) axis(ends []api.Time) axis {
	first, last := r.extent()
	limit, widens := r.limitToWiden()
	switch {
	case widens && r.Slider != nil:
		return even(first, ends, last).widened(limit)
	case r.Slider != nil:
		return through(first, ends, last)
	}
	return linear(first, last)
}

// limitToWiden is what the limits of two parts have in common. A tombstone's life stays to scale,
// to show by how much it outlasts its horizon. So does an axis that would move under the handle.
func (r *Race) limitToWiden() (common twoParts, ok bool) {
	common = twoParts{firstTimer: api.Never, to: api.Never}
	for i := range r.Intervals {
		v := &r.Intervals[i]
		if !r.isLimit(i) || !v.Timer.Known(v.AtStop.Step) {
			continue
		}
		differs := func(other []interval.Interval) bool { return other[i].To.At != v.To.At }
		if slices.ContainsFunc(r.Others, differs) {
			return common, false
		}
		common.from = max(common.from, v.From.At)
		common.firstTimer = min(common.firstTimer, v.Timer.At)
		common.lastTimer = max(common.lastTimer, v.Timer.At)
		common.to = min(common.to, v.To.At)
		ok = true
	}
	return common, ok && r.Intervals[0].Kind != interval.Tombstone
}

// extent is the time that the intervals take by the stop.
func (r *Race) extent() (first, last api.Time) {
	first = api.Never
	for i := range r.Intervals {
		v := &r.Intervals[i]
		if v.From.Step == 0 {
			continue
		}
		end := r.End
		if v.To.Known(v.AtStop.Step) || r.isLimit(i) && r.foresees(v) {
			end = v.To.At
		} else if v.Cancelled.Step > 0 {
			end = min(end, v.Cancelled.At)
		}
		if r.Slider != nil && v.To.Step == 0 { // the slider's values decide how far it is drawn
			end = v.From.At
		}
		first, last = min(first, v.From.At), max(last, end)
	}
	return min(first, r.End), last
}

// foresees reports whether the end of a limit is shown before it comes. An open question is not
// told how many attempts are allowed.
func (r *Race) foresees(v *interval.Interval) bool {
	return v.To.Step > 0 && v.Kind.Foreseeable() && (v.MarksMax == 0 || !r.Undecided)
}

// reached is how far an interval has come.
func (r *Race) reached(v *interval.Interval) api.Time {
	end := max(r.Now, v.From.At)
	for _, moment := range []interval.Moment{v.To, v.Cancelled} {
		if moment.Step > 0 {
			end = min(end, moment.At)
		}
	}
	return end
}

// showsStart reports whether an interval is in view. A remote read begins and ends within one step,
// so its limit is drawn beforehand, and the read grows with the clock.
func (r *Race) showsStart(v *interval.Interval) bool {
	early := v.Kind == interval.RemoteWait || v.Kind == interval.RemoteRead && r.Now > v.From.At
	return v.From.Known(r.Step) || early && v.From.Step > 0
}

// showsEnd reports whether the end of a limit is in view.
func (r *Race) showsEnd(v *interval.Interval) bool {
	return r.showsStart(v) && (v.To.Known(r.Step) || r.foresees(v))
}

func roomFor(limit *interval.Interval) room {
	switch {
	case limit.Kind == interval.Horizon, limit.Timer.Step > 0:
		return forParts
	case limit.Configured > 0:
		return forSetting
	}
	return forLength
}

func (r *Race) emptyLane(i int) Lane {
	return Lane{Name: r.name(i), room: roomFor(&r.Intervals[i]),
		tall: r.Intervals[0].Kind == interval.Tombstone}
}

func (r *Race) limitLane(i int, a axis) Lane {
	v, lane := &r.Intervals[i], r.emptyLane(i)
	if !r.showsStart(v) {
		return lane
	}
	from, reached := a.at(v.From.At), a.at(r.reached(v))
	lane.Bars, lane.Marks = []Bar{{from, reached, Allowed}}, r.marks(v, a, r.showsEnd(v))
	if !r.showsEnd(v) {
		lane.Details = r.openLimitDetails(v)
		return lane
	}
	lane.Limit = a.at(v.To.At)
	if v.Timer.Step == 0 {
		if i > 0 && v.Kind.IsDeadline() { // the racing lane shows the time that has passed
			lane.Bars[0].To = lane.Limit
		} else {
			lane.Bars = append(lane.Bars, Bar{reached, lane.Limit, Foreseen})
		}
		lane.Details = r.limitDetails(v)
		return lane
	}
	timer := a.at(v.Timer.At)
	lane.Bars = []Bar{{from, timer, Allowed}, {timer, lane.Limit, Configured}}
	lane.Parts = []Part{{lane.Bars[0], r.waitLabel(v)}, {lane.Bars[1], r.settingLabel(v)}}
	if v.Kind == interval.Horizon && r.Intervals[0].Kind == interval.Tombstone {
		lane.limitLabel = r.Texts.Say(r.Lang, "strip.horizon-line")
	}
	lane.Details = r.inSequence(lane.Parts)
	if v.Coordinated {
		kept := r.Now
		if v.Removed.Known(r.Step) {
			kept = v.Removed.At
		}
		lane.Bars = append(lane.Bars, Bar{lane.Limit, a.at(max(kept, v.To.At)), Allowed})
		lane.Parts = append(lane.Parts, Part{lane.Bars[2], r.heldLabel()})
		lane.Details = []string{r.length(v.Timer.At, v.To.At) + ",\n" + oneLine(r.heldLabel())}
		lane.Limit = 0 // nobody can be too late
	}
	return lane
}

func (r *Race) racingLane(a axis) Lane {
	v := &r.Intervals[0]
	lane := Lane{Name: r.name(0)}
	if r.Slider != nil {
		lane.Name = r.sliderName()
		lane.Origin = r.origin()
	}
	if !r.showsStart(v) {
		return lane
	}
	end := r.reached(v)
	switch atStop := r.Now >= r.End; { // there, the bar has its whole length, even past the clock
	case atStop && r.Slider != nil:
		end = r.handleTime(v)
	case atStop && v.To.Known(r.Step):
		end = v.To.At
	}
	lane.Bars, lane.Marks = []Bar{{a.at(v.From.At), a.at(end), Elapsed}}, r.marks(v, a, false)
	if len(lane.Marks) > 0 { // they need a light bar
		lane.Bars[0].Look = Allowed
	}
	if r.Slider == nil {
		lane.Details = []string{r.elapsed(v, end)}
	}
	if bar, missed := r.miss(end, a); missed && !r.Harmless && !r.Undecided {
		lane.Bars = append(lane.Bars, bar)
		lane.Late = r.Texts.Say(r.Lang, "strip.too-late")
		if bar.Look == Missing {
			lane.Late = r.Texts.Say(r.Lang, "strip.too-early")
		}
	} else if !missed && r.isHarmlessOutage() && v.To.Known(r.Step) {
		lane.InTime = r.Texts.Say(r.Lang, "strip.in-time")
	}
	return lane
}

// isHarmlessOutage reports whether an outage that races a limit is known to do no harm.
func (r *Race) isHarmlessOutage() bool {
	return r.isOutage() && len(r.Intervals) > 1 && r.Harmless && !r.Undecided
}

// miss is the time by which the first interval misses the earliest limit that it does miss.
func (r *Race) miss(end api.Time, a axis) (bar Bar, missed bool) {
	v, earliest := &r.Intervals[0], api.Never
	for i := 1; i < len(r.Intervals); i++ {
		switch limit := &r.Intervals[i]; {
		case !r.showsEnd(limit), limit.Coordinated, limit.To.At >= earliest:
		case limit.Kind.IsDeadline() && end > limit.To.At && limit.To.At > v.From.At:
			bar, earliest = Bar{a.at(limit.To.At), a.at(end), Overhang}, limit.To.At
		case limit.Kind.IsAwaited() && v.To.Known(r.Step) && end < limit.To.At:
			bar, earliest = Bar{a.at(end), a.at(limit.To.At), Missing}, limit.To.At
		}
	}
	return bar, earliest != api.Never
}

func (r *Race) marks(v *interval.Interval, a axis, withForeseen bool) (marks []Mark) {
	for _, m := range v.Marks {
		if m.Known(r.Step) || withForeseen {
			marks = append(marks, Mark{At: a.at(m.At), Reached: m.Known(r.Step)})
		}
	}
	return marks
}

// PassRemoteRead lets the time pass of a read from remote storage in the next step. The steps tell
// it before their clock has moved. Call it after StopAt.
func (r *Race) PassRemoteRead() {
	for i := range r.Intervals {
		v := &r.Intervals[i]
		if v.Kind == interval.RemoteRead && v.From.Step == r.Step+1 {
			r.Now, v.To.Step = max(r.Now, v.To.At), r.Step
		}
	}
}

// StopAt shows the race at a time within the step after a complete one. An outage is over once its
// broker is up, and a wait for a response that never comes is over once its limit is.
func (r *Race) StopAt(complete int, now api.Time, isUp func(api.NodeID) bool) {
	r.Step, r.Now, r.Undecided, r.Intervals = complete, now, false, slices.Clone(r.Intervals)
	for i := range r.Intervals {
		v := &r.Intervals[i]
		if v.Kind == interval.Offline && !v.Stalled && v.To.Step == complete+1 && isUp(v.Node) {
			v.To = interval.Moment{At: min(v.To.At, now), Step: complete}
		}
	}
	if all := r.Intervals; len(all) > 1 && all[0].Kind == interval.Response &&
		all[0].To.Step == 0 && all[1].To.At < now {
		all[0].Cancelled = all[1].To
	}
}
