package player

import (
	"runtime"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/viz/view"
)

// playedMax is how many runs are kept, so that returning to one costs nothing. All values of a
// slider fit, in two variants.
const playedMax = 32

// Library holds the lessons, and plays them. Its copies share the runs that any of them plays.
type Library struct {
	Lessons []*lesson.Lesson
	// RunsKept is how many played runs it keeps.
	RunsKept int

	skimmed map[*lesson.Lesson]string // the text of those that are not parsed yet
	played  *playedRuns
	caches  *caches
	search  *thresholdSearch // the latest one
	dragged *trace.Timeline  // the latest one
}

type playedRuns struct {
	byKey map[string]*Run
	order []string // of the keys, the latest used last
}

func newPlayedRuns() *playedRuns { return &playedRuns{byKey: map[string]*Run{}} }

func (p *playedRuns) use(key string) *Run {
	if i := slices.Index(p.order, key); i >= 0 {
		p.order = append(slices.Delete(p.order, i, i+1), key)
	}
	return p.byKey[key]
}

func (p *playedRuns) add(key string, r *Run, most int) {
	if len(p.order) >= most {
		delete(p.byKey, p.order[0])
		p.order = p.order[1:]
	}
	p.byKey[key] = r
	p.order = append(p.order, key)
}

// NewLibrary returns a library without lessons.
func NewLibrary() Library {
	return Library{RunsKept: playedMax, skimmed: map[*lesson.Lesson]string{},
		played: newPlayedRuns(), caches: &caches{records: view.NewCache()}}
}

// Add reads a lesson file. With skim, its errors are found only when Find returns it.
func (lib *Library) Add(name, text string, skim bool) error {
	l, err := readLesson(name, text, skim)
	if err != nil {
		return err
	}
	if skim {
		lib.skimmed[l] = text
	}
	lib.Lessons = append(lib.Lessons, l)
	return nil
}

// With returns a library in which a lesson is added, or replaces the one with its ID.
func (lib *Library) With(l *lesson.Lesson) Library {
	next := *lib
	next.Lessons, next.played = slices.Clone(lib.Lessons), newPlayedRuns()
	next.search = nil
	if i := lib.Index(l.ID); i >= 0 {
		next.Lessons[i] = l
	} else {
		next.Lessons = append(next.Lessons, l)
	}
	return next
}

// Index returns the position of a lesson in Lessons, or -1.
func (lib *Library) Index(id string) int {
	return slices.IndexFunc(lib.Lessons, func(l *lesson.Lesson) bool { return l.ID == id })
}

// Listed returns a lesson that may be only skimmed, or nil.
func (lib *Library) Listed(id string) *lesson.Lesson {
	if i := lib.Index(id); i >= 0 {
		return lib.Lessons[i]
	}
	return nil
}

// Find returns a lesson, fully parsed.
func (lib *Library) Find(id string) (*lesson.Lesson, error) {
	i := lib.Index(id)
	if i < 0 {
		var names []string
		for _, l := range lib.Lessons {
			names = append(names, l.ID)
		}
		return nil, NotAmong(id, names)
	}
	l := lib.Lessons[i]
	if text, skimmed := lib.skimmed[l]; skimmed {
		parsed, err := readLesson(l.Name, text, false)
		if err != nil {
			return nil, err
		}
		*l = *parsed
		delete(lib.skimmed, l)
	}
	return l, nil
}

// Play runs a variant of a lesson, by default the first, with the learner's own values.
func (lib *Library) Play(l *lesson.Lesson, variant string, own []lesson.Setting) (*Run, error) {
	if variant == "" && len(l.Variants) > 0 {
		variant = l.Variants[0].ID
	}
	own = l.Spelled(own)
	key := runKey(l, variant, own)
	if r := lib.played.use(key); r != nil {
		return r, nil
	}
	played, err := l.PlayUntil("", variant, own, lib.similarTo(l))
	if err != nil {
		return nil, err
	}
	r := lib.newRun(played, variant, own)
	lib.played.add(key, r, lib.RunsKept)
	return r, nil
}

// PlayWhile is lesson.PlayWhile. It does not keep the run.
func (lib *Library) PlayWhile(l *lesson.Lesson, goOn func(api.Time) bool) (*Run, error) {
	played, err := l.PlayWhile(goOn)
	if played == nil {
		return nil, err
	}
	return lib.newRun(played, played.Variant.ID, nil), nil
}

// Keep makes Play return a run of PlayWhile.
func (lib *Library) Keep(r *Run) {
	lib.played.add(runKey(r.Lesson, r.Variant, nil), r, lib.RunsKept)
}

// retraces trades memory for time: a run keeps the world of each step, and takes over the steps
// that it shares with the run before. A page does without, because its heap never shrinks.
const retraces = runtime.GOARCH != "wasm"

// similarTo returns the timeline that a new run of a lesson retraces, or nil.
func (lib *Library) similarTo(l *lesson.Lesson) *trace.Timeline {
	if !retraces || l.ClockRuns {
		return nil
	}
	for _, key := range slices.Backward(lib.played.order) {
		if r := lib.played.byKey[key]; r.Lesson.ID == l.ID && !r.Live() {
			return r.Timeline
		}
	}
	return trace.Empty(trace.Journal{})
}

func (lib *Library) newRun(played *lesson.Run, variant string, own []lesson.Setting) *Run {
	r := &Run{Lesson: played.Lesson, Variant: variant, Settings: own, Played: played,
		Stops: played.Stops, Timeline: played.Timeline, walk: played.Timeline.Walk(),
		Goal: lib.goalOf(played), caches: lib.caches}
	r.finish()
	return r
}

func runKey(l *lesson.Lesson, variant string, own []lesson.Setting) string {
	key := l.ID + " " + l.Name + "\n" + variant
	for _, setting := range own {
		key += " " + setting.Name + "=" + setting.Value
	}
	return key
}

// NotAmong is the error for an unknown name of a lesson, a variant or a stop.
func NotAmong(name string, known []string) error {
	return &line.Error{Key: line.ErrChoice, Got: name, Want: strings.Join(known, ", "),
		Hint: line.Nearest(name, known)}
}
