package lesson

import (
	"strings"

	"highwater/sim/line"
)

// Section is what a lesson file says about one stop under one variant.
type Section struct {
	Stop string
	// Texts have their parameters and facts unexpanded.
	Texts CaseSay
	// Commands lead from the previous stop to this one; Output is their recorded output.
	Commands, Output []string
	// Scene is the name of the stop's scene, or "". Claim is that scene's, unexpanded too.
	Scene string
	Claim Say
}

// Outline lists the stops of a variant without running the simulation. It has every stop and
// command, and no text, that has a condition on the simulation.
func (l *Lesson) Outline(variant string) ([]Section, error) {
	set, err := l.Settings(variant, nil)
	if err != nil {
		return nil, err
	}
	v, _ := l.Variant(variant)
	possible := l.assuming(set, true)
	var sections []Section
	var next Section
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if verb, _ := line.Find(b.Verb); verb.Group == line.OnWorld && b.given(possible) {
			next.Commands = append(next.Commands, b.Text)
			next.Output = append(next.Output, l.recordedOutput(b, v.ID)...)
		}
		if !b.isStop() && b.Verb != "scene" {
			continue
		}
		ln, err := line.Parse(b.Text)
		if err != nil {
			return nil, err
		}
		shownIf, err := stopConditions(ln)
		if err != nil {
			return nil, err
		}
		if possible.all(shownIf) && !b.isStop() {
			next.Scene, next.Claim = ln.Value("name"), Say{}
			if len(b.Says) > 0 {
				next.Claim = l.inOwnWords(b.say(l.assuming(set, false))).Say
			}
		} else if possible.all(shownIf) {
			next.Stop, next.Texts = ln.Value("at"), l.inOwnWords(b.say(l.assuming(set, false)))
			sections, next = append(sections, next), Section{Scene: next.Scene, Claim: next.Claim}
		}
	}
	return sections, nil
}

// recordedOutput returns the output lines of a block that apply to a variant.
func (l *Lesson) recordedOutput(b *Block, variant string) []string {
	var out []string
	current := variant
	for _, text := range b.Output {
		name, heading := strings.CutSuffix(text, ":")
		if _, known := l.Variant(name); heading && known {
			current = name
		} else if current == variant {
			out = append(out, text)
		}
	}
	return out
}
