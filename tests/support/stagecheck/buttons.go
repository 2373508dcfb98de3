package stagecheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
)

// halo is how far the ring of an urging button reaches beyond it, in points.
const halo = 4

// Buttons reports each button of a move that stands on a log, a record, some words or another
// button, or on two actors of which neither holds the other.
func Buttons(f *draw.Frame) (faults []string) {
	for i, button := range f.Groups {
		if !isButton(button) {
			continue
		}
		for _, thing := range coveredBy(f, i) {
			faults = append(faults, fmt.Sprintf("the button %q is on %q", button.ID, thing))
		}
	}
	return faults
}

func isButton(g draw.Group) bool { return strings.HasPrefix(g.ID, "move ") }

func withHalo(button draw.Group) draw.Box {
	if slices.Contains(strings.Fields(button.Names), subject.NameSuggested) {
		return button.Box.Inset(-halo)
	}
	return button.Box
}

func coveredBy(f *draw.Frame, index int) (things []string) {
	button := f.Groups[index]
	meets := func(b draw.Box) bool { return !b.Meet(button.Box.Inset(tolerance)).Empty() }
	host := f.Boxes[0]
	for i, g := range f.Groups {
		covered := false
		switch {
		case isButton(g):
			covered = i > index && !withHalo(g).Meet(withHalo(button)).Empty()
		case g.Role == draw.RoleRecord:
			covered = meets(g.Box)
		case (g.Role == draw.RoleClient || g.Role == draw.RoleBroker) && meets(g.Box):
			covered, host = !host.Holds(g.Box, tolerance), g.Box
		}
		if covered {
			things = append(things, f.Path(i))
		}
	}
	for i := range f.Ops {
		op := &f.Ops[i]
		isLog := f.Groups[op.Group].Role == draw.RoleLog && op.Kind != draw.KindLine
		if (isLog || op.Kind == draw.KindText) && op.Layer < draw.Over &&
			meets(op.Box().Meet(f.Boxes[op.Clip])) {
			things = append(things, cmp.Or(op.Text, f.Path(int(op.Group))))
		}
	}
	return things
}
