package app

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/drill"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/viz/app/player"
	"highwater/viz/form"
	"highwater/viz/words/incident"
)

// drillState is the form of a drill's workload, and the latest estimate.
type drillState struct {
	formShown bool
	estimated *drill.Workload
	estimate  drill.Estimate
	err       error
	// buttons are kept for their moment, because every frame asks for them several times.
	buttons   []Control
	buttonsAt drillMoment
}

// drillMoment is all that a drill's buttons depend on.
type drillMoment struct {
	workload drill.Workload
	world    *world.World
	hash     uint64
	lang     amount.Lang
}

// drill is that of the live scenario on screen, or nil.
func (s *snapshot) drill() *lesson.Drill {
	if !s.run().Live() || s.replaying() {
		return nil
	}
	return s.run().Home().Stops[0].Drill
}

// drillControls are the drill's buttons. They stand where a task has its moves.
func (s *snapshot) drillControls() (list []Control) {
	d := s.drill()
	if d == nil || s.figure.IsBare() || s.comparison.Beside() != nil ||
		s.reader.drill.formShown { // the form takes their room
		return nil
	}
	state := &s.reader.drill
	at := drillMoment{workload: d.Workload, world: s.playhead.World(), lang: amount.Lang(s.lang),
		hash: s.run().Timeline.Step(max(s.playhead.Told(), 1)).Hash}
	if at == state.buttonsAt {
		return slices.Clone(state.buttons)
	}
	for _, b := range d.Workload.Buttons(at.world) {
		label := s.drillLabel(b)
		list = append(list,
			Control{ID: "drill-" + b.ID, Label: label, Short: label, Line: "do " + b.Command})
	}
	state.buttons, state.buttonsAt = slices.Clone(list), at
	return list
}

func (s *snapshot) drillLabel(b drill.Button) string {
	return s.say(b.Label, "from", b.From, "to", b.To, "client", b.Client)
}

// addDrillAdvice puts a drill's next button before the repairs, and says beside the damage how it
// would differ outside the drill.
func (s *snapshot) addDrillAdvice(p *incident.Panel, w *world.World) {
	d, lang := s.drill(), amount.Lang(s.lang)
	if d == nil {
		return
	}
	for _, caveat := range d.Workload.Caveats(w) {
		i := slices.IndexFunc(p.Damage,
			func(x incident.Damage) bool { return x.Kind == caveat.Kind })
		p.Damage[i].Cause += " " + caveat.Text.In(lang)
	}
	if next := d.Workload.Next(w); next != nil {
		p.RepairsTitle = s.say("drill.next-title")
		p.Repairs = slices.Insert(p.Repairs, 0, incident.Choice{Label: s.drillLabel(next.Button),
			Price: next.Reason.In(lang), Line: "do " + next.Command})
	}
}

// drillSummary is what a drill has cost. It is empty until the drill is over.
func (s *snapshot) drillSummary(w *world.World) string {
	d := s.drill()
	if d == nil || !drill.IsOver(d.Workload, w) {
		return ""
	}
	sentences := []string{s.say("drill.over")}
	for _, cost := range drill.Summary(w) {
		sentences = append(sentences, cost.In(amount.Lang(s.lang)))
	}
	return strings.Join(sentences, " ")
}

// editDrill shows or hides the workload's form. With other values, the drill starts again.
func (s *Session) editDrill(l line.Line) error {
	d := s.drill()
	if d == nil || d.Param == "" {
		return s.refuse("error.no-drill")
	}
	workload, err := d.Workload, error(nil)
	if text := l.Value("workload"); text != "" {
		workload, err = drill.Parse(text)
	}
	if err == nil {
		workload, err = workload.With(form.Entries(l.Extra()))
	}
	if err != nil {
		return err
	}
	if workload != d.Workload {
		old, beat := s.run(), s.playhead.Beat
		scenario := old.GoalRun()
		own := player.WithSetting(slices.Clone(scenario.Settings), d.Param, workload.String())
		if err := s.open(scenario.Lesson.ID, scenario.Variant, own); err != nil {
			return err
		}
		s.playhead.AllowUndoTo(old, beat)
	}
	_, off := l.Get("off")
	s.reader.drill.formShown = !off
	return nil
}

// workloadForm has the fields and the estimate of a workload.
func (s *snapshot) workloadForm(w drill.Workload) *form.Form {
	state := &s.reader.drill
	if state.estimated == nil || *state.estimated != w {
		state.estimated = &w
		state.estimate, state.err = w.Estimate()
	}
	f := form.OfDrill(w, state.estimate, amount.Lang(s.lang))
	if state.err != nil {
		f.Problem = s.words(state.err)
		f.Answers[0].Lines = []string{f.Problem}
	}
	return f
}

// drillForm is nil while the form is hidden.
func (s *Session) drillForm() *form.Form {
	d := s.drill()
	if d == nil || d.Param == "" || !s.reader.drill.formShown {
		return nil
	}
	return s.workloadForm(d.Workload)
}

// drillCaption is the estimate, from a visit to the form until the reader acts.
func (s *snapshot) drillCaption() string {
	if !s.reader.drill.formShown || s.drill() == nil {
		return ""
	}
	return s.workloadForm(s.drill().Workload).Answers[0].Lines[0]
}

// openFullDrill opens the scenario that takes the reader's workload.
const openFullDrill = "link #lesson=sandbox&variant=drill"

// endsScriptedDrill reports whether the reader is at the last stop of a lesson with a drill block.
func (s *snapshot) endsScriptedDrill() bool {
	r := s.run()
	stop := r.StopAt(s.playhead.Beat)
	return !r.Live() && stop >= 0 && stop >= len(r.Home().Stops)-1 && r.Stops[0].Drill != nil
}

// workloadControl opens or closes the form, or leads from a lesson's drill to the full one.
func (s *snapshot) workloadControl() *Control {
	switch d := s.drill(); {
	case s.figure.IsBare():
		return nil
	case s.endsScriptedDrill():
		return &Control{ID: "topic", Label: s.say("drill.full"), Line: openFullDrill}
	case d == nil || d.Param == "":
		return nil
	case s.reader.drill.formShown:
		return &Control{ID: "topic", Label: s.say("drill.close"), Line: "drill off", On: true}
	}
	return &Control{ID: "topic", Label: s.say("drill.open"), Line: "drill"}
}

// drillReport is what a drill adds to the report of a run, up to a step.
func (s *Session) drillReport(r *player.Run, step int) []incident.Section {
	d, w := r.Home().Stops[0].Drill, r.World(step)
	if d == nil {
		return nil
	}
	costs := incident.Section{Title: "drill.costs"}
	for _, text := range d.Workload.Costs(w) {
		costs.Items = append(costs.Items, text.In(amount.Lang(s.lang)))
	}
	script := d.Workload.Script(w, s.say("drill.before"), s.drillSteps(r, step))
	f := s.workloadForm(d.Workload)
	workload := incident.Section{Title: "drill.workload"}
	for _, field := range f.Fields {
		workload.Items = append(workload.Items, field.Label+": "+field.Value)
	}
	return []incident.Section{costs, {Title: "drill.steps", Script: script},
		workload, {Title: "drill.estimate-title", Items: f.Answers[0].Lines}}
}

// drillSteps are the reader's actions up to a step of the run, and that step as their end.
func (s *Session) drillSteps(r *player.Run, step int) (steps []drill.Step) {
	actions := s.incident.Actions
	if len(actions) > 0 && actions[0].Ordinal > 0 {
		steps = append(steps, drill.Step{Comment: s.say("incident.omitted")})
	}
	add := func(at api.Time, command, sentence string) {
		steps = append(steps, drill.Step{Command: command,
			Comment: incident.Clock(at) + " " + sentence})
	}
	for _, a := range actions {
		if a.Step <= step {
			add(a.At, a.Command, plain(a.Sentence))
		}
	}
	add(r.TimeAfter(step), "", s.say("drill.end"))
	return steps
}
