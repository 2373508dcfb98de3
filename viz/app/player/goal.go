package player

import (
	"cmp"
	"slices"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/explain/subject"
	"highwater/sim/line"
)

// Goal is what the goal line of a history names. It stands in the text, so an edit, a draft and a
// link all keep it. The zero value is that of a history without such a line.
type Goal struct {
	// Scenario is the run of a challenge or an example, whose stop has the tasks or the answer.
	Scenario *Run
	// Step is where the history's lines above the goal have set the scene.
	Step int
	// Err says why there is no Scenario for the line.
	Err error
}

// goalOf looks up the goal of a history that has been played.
func (lib *Library) goalOf(played *lesson.Run) (goal Goal) {
	l := played.Lesson
	i := slices.IndexFunc(l.Blocks, func(b lesson.Block) bool { return b.Verb == "goal" })
	if i < 0 {
		return Goal{}
	}
	scenario, err := lib.playGoal(l.Blocks[i].Text)
	if err != nil {
		return Goal{Err: &lesson.Error{File: l.Name, Line: l.Blocks[i].At, Err: err}}
	}
	return Goal{Scenario: scenario, Step: played.Ends[i]}
}

func (lib *Library) playGoal(text string) (*Run, error) {
	ln, err := line.Parse(text)
	if err != nil {
		return nil, err
	}
	name, id := ln.Value("name"), cmp.Or(ln.Value("lesson"), course.Sandbox)
	var own []lesson.Setting
	for _, a := range ln.Extra() {
		own = WithSetting(own, a.Key, a.Typed())
	}
	var known []string
	for _, example := range lessonfile.ExampleLessons() {
		if example.ID == name && id == course.Sandbox {
			return lib.Play(example, "", own)
		}
		known = append(known, example.ID)
	}
	l, err := lib.Find(id)
	if err != nil {
		return nil, err
	}
	_, isVariant := l.Variant(name)
	if !isVariant || !l.ClockRuns || l.IsMachine() {
		for _, v := range l.Variants {
			known = append(known, v.ID)
		}
		return nil, NotAmong(cmp.Or(name, id), known)
	}
	return lib.Play(l, name, own)
}

// GoalLine is the line that gives a history the tasks or the drill of a live scenario's run. It is
// empty if the run has neither.
func (r *Run) GoalLine() string {
	stops := r.Home().Stops
	if !r.Live() || r.IsMachine() || len(stops[0].Tasks) == 0 && stops[0].Drill == nil {
		return ""
	}
	text := "goal"
	if r.Variant != "" {
		text += " " + r.Variant
	}
	if r.Lesson.ID != course.Sandbox {
		text += " lesson=" + r.Lesson.ID
	}
	for _, own := range r.Settings {
		text += " " + own.Name + "=(" + own.Value + ")"
	}
	return text
}

// GoalRun is the run that a running history has as its goal, or else the run itself.
func (r *Run) GoalRun() *Run {
	if r.Written == nil {
		return r
	}
	return cmp.Or(r.Written.Goal.Scenario, r)
}

// AnswerParts are the optional parts that an example has declared for an arrangement, or nil.
func (r *Run) AnswerParts(in subject.Arrangement) []string {
	if scenario := r.GoalRun(); !scenario.Live() && scenario.Lesson.Arrangement() == in {
		return scenario.Stops[0].Picture.Show
	}
	return nil
}

// giveGoal adds a history's goal to the stop at which its clock starts.
func (r *Run) giveGoal(stop *lesson.Stop) {
	scenario := r.Goal.Scenario
	if scenario == nil {
		return
	}
	declared := &scenario.Stops[0]
	stop.Tasks, stop.Remedies, stop.Drill = declared.Tasks, declared.Remedies, declared.Drill
	hasSameScene := r.Goal.Step > 0 &&
		r.Timeline.Step(r.Goal.Step).Hash == scenario.Timeline.Step(declared.Step).Hash
	if hasSameScene { // or else the caption might be untrue
		stop.Say = declared.Say
	}
}
