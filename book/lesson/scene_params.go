package lesson

import (
	"slices"
	"strings"
	"unicode"
)

// SceneUses reports whether a parameter belongs to a scene. A control belongs to the scenes that it
// controls. Any other parameter belongs to those whose blocks name it, and to all if the setup
// before the first scene does.
func (r *Run) SceneUses(scene, param string) bool {
	controls := func(s Stop) bool { return s.Scene.Control == param }
	if slices.ContainsFunc(r.Stops, controls) {
		return slices.ContainsFunc(r.Stops,
			func(s Stop) bool { return controls(s) && s.Scene.Name == scene })
	}
	ahead, inSetup := r.Stops, true
	for i := range r.Lesson.Blocks {
		b := &r.Lesson.Blocks[i]
		inSetup = inSetup && b.Verb != "scene"
		inScene := len(ahead) == 0 || ahead[0].Scene.Name == scene
		isStory := !b.isEdit() && b.Verb != whatIfVerb
		shapesScene := inScene && isStory || inSetup && b.isCommand()
		if shapesScene && r.Lesson.mentions(b, param) {
			return true
		}
		if b.isStop() && len(ahead) > 1 &&
			slices.Contains(strings.Fields(b.Text), "at="+ahead[0].ID) {
			ahead = ahead[1:]
		}
	}
	return false
}

// mentions reports whether a block quotes a parameter or has a condition on it.
func (l *Lesson) mentions(b *Block, param string) bool {
	tests := func(c Condition) bool {
		name, _ := c.parts()
		return name == param
	}
	_, conditions, _ := strings.Cut(b.Text, " if=")
	conditions, _, _ = strings.Cut(conditions, ")")
	words := strings.FieldsFunc(conditions,
		func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("(,<!=>", c) })
	return l.quotes(b.Text, param) || slices.Contains(words, param) ||
		slices.ContainsFunc(b.Says, func(c CaseSay) bool {
			return slices.ContainsFunc(c.When, tests) || l.quotes(c.Say.EN+" "+c.Say.RU, param)
		})
}
