package player

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/brokerids"
	"highwater/text/sorting"
	"highwater/viz/story"
	"highwater/viz/words/verbs"
)

// Run is one playing of a lesson: the trace of its cluster, its stops, and how long each step takes
// on screen. For example, the lesson on acks played with acks=1 is one run, and "kill b1" typed
// half way through it makes a second, which shares the first's steps up to there.
//
// Only the running clock adds steps to a run. A command to the cluster always makes a new one,
// so Undo is a return to Before, and whatever Undo must restore belongs here.
type Run struct {
	Lesson   *lesson.Lesson
	Variant  string
	Settings []lesson.Setting // the learner's own parameter values
	Played   *lesson.Run      // nil in a fork
	Timeline *trace.Timeline
	Stops    []lesson.Stop
	Steps    []int // of the stops
	Plan     story.Plan

	// Forked says that the learner has acted. The steps up to ForkStep are the lesson's.
	Forked   bool
	ForkStep int
	Lines    []string // the learner's commands
	OwnFrom  int      // the index of the learner's first journal entry
	Spent    int64    // what those commands cost, as a link counts it

	// IsTry says that it is a scene with one thing changed, which keeps the scene's stops. Nothing
	// in it counts as the learner's. IsHarmless says that it harms no record.
	IsTry, IsHarmless bool

	// Task and Move name the button whose press has made this run, if one has.
	Task, Move string

	// Written is the history that a run of Running has begun as, or nil.
	Written *Run
	// Goal is that of a history as it has been played. A running one has it in Written.
	Goal Goal

	// Following is zero unless the run is one world of a machine with cards.
	Following Following

	// Before and BeforeBeat are where Undo returns to.
	Before     *Run
	BeforeBeat float32

	partial bool
	base    *Run          // the lesson's own run, nil if this is it
	walk    *trace.Walk   // of Timeline
	clock   *trace.Player // appends ticks to Timeline while the clock runs
	journal string        // as a link has it, once asked for
	sampled sampledWorlds // shared with the runs that continue this one
	caches  *caches
	derived derived

	brokers *brokerids.Shown // the numbers of its cluster, once asked for
}

// finish lays out the run, once its timeline and stops are set.
func (r *Run) finish() {
	var paces []story.Pace
	from := 0
	r.Steps = nil
	for _, stop := range r.Stops {
		if stop.Pace != 0 && stop.Pace != 100 {
			paces = append(paces, story.Pace{From: from, To: stop.Step, Percent: stop.Pace})
		}
		from = stop.Step
		r.Steps = append(r.Steps, stop.Step)
	}
	r.Plan = planOf(r, paces)
	r.addLeadIns()
	r.paceClock()
	r.derived = derived{}
}

// JournalLink is the journal as a link has it, without the time that has run since its end.
func (r *Run) JournalLink() string {
	if r.journal == "" {
		tl := r.Timeline
		r.journal = tl.FoldClock(tl.ClockStart(tl.Len()), 0).Journal().Link()
	}
	return r.journal
}

// Home is the lesson's own future that a run has left, or the run itself.
func (r *Run) Home() *Run { return cmp.Or(r.base, r) }

// Live reports whether the run is a sandbox, whose clock runs by itself.
func (r *Run) Live() bool { return r.Lesson.ClockRuns }

// OnClusterScreen reports whether the lesson shows whole clusters, and not one partition.
func (r *Run) OnClusterScreen() bool { return r.Lesson.Arrangement() == subject.Flow }

// ValueOf is what a parameter is set to, given its default value.
func (r *Run) ValueOf(name, value string) string {
	v, _ := r.Lesson.Variant(r.Variant)
	return ValueIn(r.Settings, name, ValueIn(v.Set, name, value))
}

// ValueIn is what a list sets a parameter to, or else the given value.
func ValueIn(settings []lesson.Setting, name, value string) string {
	for _, set := range settings {
		if set.Name == name {
			value = set.Value
		}
	}
	return value
}

// TimeAfter is the simulated time at the end of step n.
func (r *Run) TimeAfter(n int) api.Time {
	if n == 0 {
		return api.Start
	}
	return r.Timeline.Step(n).At
}

// WithSetting sets a value in a list that is sorted by name. It may change the list.
func WithSetting(own []lesson.Setting, name, value string) []lesson.Setting {
	for i := range own {
		if own[i].Name == name {
			own[i].Value = value
			return own
		}
	}
	own = append(own, lesson.Setting{Name: name, Value: value})
	sorting.Stable(own, func(a, b lesson.Setting) int { return strings.Compare(a.Name, b.Name) })
	return own
}

// LatestEventful returns the last step up to n that is a command's or has an event.
func (r *Run) LatestEventful(n int) int {
	for first := r.Timeline.ClockStart(n); n > first && len(r.Timeline.Step(n).Events) == 0; {
		n--
	}
	return n
}

// LastCommand returns the user's latest command, if there is one.
func (r *Run) LastCommand() (trace.Entry, bool) {
	if r.Forked {
		for _, entry := range slices.Backward(r.Timeline.Journal().Lines) {
			if !entry.RunOn {
				return entry, true
			}
		}
	}
	return trace.Entry{}, false
}

// Outcome describes the user's latest command and what has come of it.
func (r *Run) Outcome(n verbs.Narrator) string {
	command, _ := r.LastCommand()
	return n.Outcome(command.At + 1)
}

// LatestSetting is the one that was changed last up to a step, by the name that topics have for it
// if they do; before the first change, one that the cluster began with.
func (r *Run) LatestSetting(n int) string {
	for ; n > 0; n-- {
		cause := r.Timeline.Step(n).Cause
		if cause.Kind != event.CauseLine {
			continue
		}
		c, err := line.ParseCommand(cause.Line)
		configures := err == nil &&
			(c.Verb == world.Alter || c.Verb == world.Configure || c.Verb == world.MakeCluster)
		if !configures || len(c.Settings) == 0 {
			continue
		}
		return cmp.Or(log.TopicKey(c.Settings[0].Key), c.Settings[0].Key)
	}
	return "retention.ms"
}
