package published

import (
	"slices"

	"highwater/core/lesson"
	"highwater/core/line"
)

// Request is what a link, a block or a command names in a lesson. Empty names count for nothing.
type Request struct {
	// Variants begins with the one that Settings and Names apply to.
	Variants []string
	Settings []lesson.Setting
	Stops    []string
	Control  string
	Names    []string // of topics, clients and groups
	// Range is set for a figure that a release may have published, which keeps all its stops.
	Range *Range
	// CountsSteps is set if a release may have counted the steps after one of Stops.
	CountsSteps bool
}

// Range is the stops of a figure. At alone stands for the way from the previous stop.
type Range struct{ From, To, At string }

// Former returns the released file that a lesson rewrites, or nil if there is none.
func Former(l *lesson.Lesson) (*lesson.Lesson, error) {
	if !isKept(l.ID, l.Rewrites) {
		return nil, nil
	}
	return Lesson(l.ID, l.Rewrites)
}

// For returns the file that serves a request: the lesson itself, unless a release that it rewrites
// has more of what is asked for. With an error, it returns the lesson too.
func For(l *lesson.Lesson, r Request) (*lesson.Lesson, error) {
	if l.Rewrites == 0 {
		return l, nil
	}
	missing := r.missingIn(l)
	if missing == 0 && r.Range == nil && !r.CountsSteps {
		return l, nil
	}
	former, err := Former(l)
	if former != nil {
		former, err = For(former, r)
	}
	if former == nil || err != nil {
		return l, err
	}
	showsOther := r.CountsSteps ||
		r.Range != nil && !slices.Equal(r.Range.in(l), r.Range.in(former))
	if before := r.missingIn(former); before < missing || before == 0 && showsOther {
		return former, nil
	}
	return l, nil
}

// missingIn counts what a lesson cannot give.
func (r Request) missingIn(l *lesson.Lesson) (missing int) {
	require := func(name string, present bool) {
		if name != "" && !present {
			missing++
		}
	}
	var variant string
	for _, id := range slices.Backward(r.Variants) {
		v, present := l.Variant(id)
		require(id, present)
		variant = v.ID
	}
	var accepted []lesson.Setting
	accepts := func(s lesson.Setting) bool {
		_, err := l.Settings(variant, append(slices.Clip(accepted), s))
		return err == nil
	}
	for _, setting := range r.Settings {
		if accepts(setting) {
			accepted = append(accepted, setting)
		} else {
			missing++
		}
	}
	for _, name := range r.Names {
		require(name, accepts(lesson.Setting{Name: "rename", Value: name + "=" + name}))
	}
	stops := stopsOf(l)
	for _, name := range r.Stops {
		require(name, stops.index(name) >= 0)
	}
	require(r.Control, slices.ContainsFunc(l.Params, func(p lesson.Param) bool {
		return p.Name == r.Control && len(p.Values) > 0
	}))
	return missing
}

// declaredStop is a stop as its file has it, whatever the variant.
type declaredStop struct {
	names   []string // its own first
	inStory bool     // it is no question, advice, cure or task
}

type declaredStops []declaredStop

func stopsOf(l *lesson.Lesson) (stops declaredStops) {
	for _, b := range l.Blocks {
		if !slices.Contains([]string{"say", "ask", "sandbox"}, b.Verb) {
			continue
		}
		stop, _ := line.Parse(b.Text) // lesson.Parse has read it
		aliases, _ := stop.Get("was")
		_, isAdvice := stop.Get("advice")
		_, isCure := stop.Get("cure")
		stops = append(stops, declaredStop{
			names:   append([]string{stop.Value("at")}, aliases.Vals...),
			inStory: b.Verb == "say" && !isAdvice && !isCure})
	}
	return stops
}

func (stops declaredStops) index(name string) int {
	return slices.IndexFunc(stops,
		func(s declaredStop) bool { return slices.Contains(s.names, name) })
}

// in lists the stops of a lesson's story that the range covers.
func (r Range) in(l *lesson.Lesson) (ids []string) {
	stops := stopsOf(l)
	first, last := stops.index(r.From), stops.index(r.To)
	if first < 0 && last < 0 {
		last = stops.index(r.At)
		first = last - 1
		for first > 0 && !stops[first].inStory {
			first--
		}
	}
	for i, stop := range stops {
		if stop.inStory && i >= first && (i <= last || last < 0) {
			ids = append(ids, stop.names[0])
		}
	}
	return ids
}
