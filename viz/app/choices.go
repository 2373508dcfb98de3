package app

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// ChoiceGroup is one thing that the reader can change: a parameter, or the variant.
type ChoiceGroup struct {
	ID      string   `json:"id"` // the parameter's name; empty for the variants
	Label   string   `json:"label"`
	Options []Choice `json:"options"`
}

// offer is a choice as the lesson's structure defines it.
type offer struct {
	param *lesson.Param // nil for the variants
	stop  string        // where it is shown while reading
}

// choiceGroups returns the choices of the current stop, or of its scene while experimenting.
func (s *snapshot) choiceGroups() []ChoiceGroup {
	r := s.run()
	var groups []ChoiceGroup
	for _, o := range s.reader.offers {
		offered := s.idle() && s.playhead.StopNow() >= 0 &&
			s.playhead.StopNow() == r.FindStop(o.stop) && !slides(r, o.param)
		if s.experimenting() {
			offered = s.inExperiment(o.param)
		}
		if offered && (o.param == nil || !r.Lesson.Ignores(r.Variant, o.param.Name)) {
			groups = append(groups, s.choiceGroup(o.param))
		}
	}
	return groups
}

// inExperiment reports whether an experiment offers a parameter, or for nil the variants. It leaves
// out what belongs to another scene, and what the picture's own control already changes.
func (s *snapshot) inExperiment(p *lesson.Param) bool {
	r, slider := s.run().Home(), s.slider()
	isDrawn := func(p *lesson.Param) bool { return slider != nil && slider.Name == p.Name }
	if p == nil {
		varied := variedParams(r.Lesson)
		return len(varied) != 1 || !isDrawn(varied[0]) || !reproduces(r.Lesson, varied[0])
	}
	scene := s.run().SceneAt(s.run().StopAhead(s.playhead.Beat))
	return !isDrawn(p) && (r.Played == nil || r.Played.SceneUses(scene.Name, p.Name))
}

// obeyedParams are the parameters that the reader can change in the open variant.
func (s *snapshot) obeyedParams() []lesson.Param {
	r := s.run()
	return slices.DeleteFunc(slices.Clone(r.Lesson.Params), func(p lesson.Param) bool {
		return len(p.Values) == 0 || r.Lesson.Ignores(r.Variant, p.Name)
	})
}

// ignoredNote follows the caption if a link or a command has set what the variant ignores. For a
// bare figure, its author is warned instead.
func (s *snapshot) ignoredNote() (note string) {
	r := s.run()
	for _, own := range r.Settings {
		if !s.figure.IsBare() && r.Lesson.Ignores(r.Variant, own.Name) {
			note += " " + s.say("link.ignored", "name", own.Name, "value", own.Value)
		}
	}
	return note
}

// slides reports whether a parameter has a slider, which then is the reader's way to change it.
func slides(r *player.Run, p *lesson.Param) bool {
	return p != nil &&
		slices.ContainsFunc(r.Stops, func(stop lesson.Stop) bool { return stop.Slider == p.Name })
}

func (s *snapshot) choiceGroup(p *lesson.Param) ChoiceGroup {
	l, lang := s.run().Lesson, string(s.lang)
	if p == nil {
		group := ChoiceGroup{Label: s.say("ui.variant"), Options: s.variantChoices()}
		if varied := variedParams(l); len(varied) == 1 {
			group.Label = plain(varied[0].Title.In(lang))
		}
		return group
	}
	group := ChoiceGroup{ID: p.Name, Label: s.renamed(p.Title)}
	for _, c := range s.valueControls(p) {
		group.Options = append(group.Options,
			Choice{ID: c.ID, Label: c.Label, Line: c.Line, On: c.On})
	}
	return group
}

func (s *snapshot) drawnChoices() []view.ChoiceGroup {
	var out []view.ChoiceGroup
	for _, group := range s.choiceGroups() {
		drawn := view.ChoiceGroup{Label: group.Label}
		for _, c := range group.Options {
			drawn.Options = append(drawn.Options,
				view.Button{Label: c.Label, Line: c.Line, On: c.On})
		}
		out = append(out, drawn)
	}
	return out
}

// offersOf lists a lesson's choices, each once. The variants stand for every parameter whose values
// they all cover. They are left out if they cover none and the parameters can reproduce them.
func offersOf(l *lesson.Lesson) []offer {
	var offers []offer
	taken := map[string]bool{}
	varied := variedParams(l)
	hidden := slices.ContainsFunc(varied, func(p *lesson.Param) bool { return !reproduces(l, p) })
	partial := slices.ContainsFunc(varied, func(p *lesson.Param) bool { return !covered(l, p) })
	variants := len(listedVariants(l)) > 1 && (hidden || !partial)
	if variants {
		offers = append(offers, offer{stop: stopFor(l, varied, taken)})
	}
	for i := range l.Params {
		if p := &l.Params[i]; len(p.Values) > 0 && !p.Unlisted &&
			!(variants && covered(l, p)) {
			own := offer{param: p}
			isControl := func(b lesson.Block) bool { return sceneControl(&b) == p.Name }
			if !slices.ContainsFunc(l.Blocks, isControl) {
				own.stop = stopFor(l, []*lesson.Param{p}, taken)
			}
			offers = append(offers, own)
		}
	}
	return offers
}

// sceneControl is the parameter that a scene's mark names as its control, or empty.
func sceneControl(b *lesson.Block) string {
	if b.Verb != "scene" {
		return ""
	}
	mark, err := line.Parse(b.Text)
	if err != nil { // running the lesson reports it
		return ""
	}
	return mark.Value("control")
}

func listedVariants(l *lesson.Lesson) []lesson.Variant {
	return slices.DeleteFunc(slices.Clone(l.Variants),
		func(v lesson.Variant) bool { return v.Unlisted })
}

// variantValues returns the distinct values that the variants give a parameter.
func variantValues(l *lesson.Lesson, p *lesson.Param) []string {
	var values []string
	for _, v := range listedVariants(l) {
		if value := player.ValueIn(v.Set, p.Name, p.Default); !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	return values
}

func variedParams(l *lesson.Lesson) []*lesson.Param {
	var varied []*lesson.Param
	for i := range l.Params {
		if len(variantValues(l, &l.Params[i])) > 1 {
			varied = append(varied, &l.Params[i])
		}
	}
	return varied
}

// covered reports whether each value that a parameter offers has a variant.
func covered(l *lesson.Lesson, p *lesson.Param) bool {
	return subset(p.Values, variantValues(l, p))
}

// reproduces reports whether a parameter offers every value that the variants give it.
func reproduces(l *lesson.Lesson, p *lesson.Param) bool {
	return subset(variantValues(l, p), p.Values)
}

func subset(part, whole []string) bool {
	return !slices.ContainsFunc(part, func(v string) bool { return !slices.Contains(whole, v) })
}

// stopFor picks the stop at which a choice matters: the first one after the question whose text
// depends on the parameters, or else the last one before it. If no text depends on them, it is the
// last stop without advice. A stop that has a choice, or a control and a "Why?", is taken only if
// no other is free.
func stopFor(l *lesson.Lesson, params []*lesson.Param, taken map[string]bool) string {
	best, bestRank, asked := "", -1, false
	controlled := false // the scene has a control
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.Verb == "scene" {
			mayNotCount := strings.Contains(b.Text, " if=")
			controlled = sceneControl(b) != "" || controlled && mayNotCount
		}
		asked = asked || b.Verb == "ask"
		if b.Verb != "say" {
			continue
		}
		ln, err := line.Parse(b.Text)
		_, advice := ln.Get("advice")
		_, conditional := ln.Get("if") // the choice could remove the stop that offers it
		_, cure := ln.Get("cure")      // its button is the only choice there
		slides := ln.Value("slider") != "" || controlled && ln.Value("outcome") != ""
		hasOwnControl := cure || slides
		if err != nil || advice || conditional || hasOwnControl {
			continue
		}
		id, rank := ln.Value("at"), 0
		if slices.ContainsFunc(params,
			func(p *lesson.Param) bool { return l.DependsOn(b, p.Name) }) {
			rank = 1
			if asked {
				rank = 2
			}
		}
		firstWins := rank == 2
		if crowded := controlled && ln.Value("why") != "none"; !taken[id] && !crowded {
			rank += 3
		}
		if rank > bestRank || rank == bestRank && !firstWins {
			best, bestRank = id, rank
		}
	}
	taken[best] = true
	return best
}
