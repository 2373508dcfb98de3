package lesson

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
)

// partsOf returns the parts that a screen can draw: those of all screens with its arrangement.
func partsOf(name string) (names []string) {
	for _, s := range screens {
		if s.arrangement == screenNamed(name).arrangement {
			names = slices.Concat(names, listedParts(s.name), s.layers, s.hidden)
		}
	}
	return names
}

// listedParts are those that the table lists for a screen.
func listedParts(screen string) (names []string) {
	for _, group := range partsByScreen {
		if group.screens == nil || slices.Contains(group.screens, screen) {
			for _, p := range group.parts {
				names = append(names, p.name)
			}
		}
	}
	return names
}

// PictureParts returns the names that show= and hide= accept. docs/reference/screens.md describes
// them.
func PictureParts() []string { return slices.Clone(pictureParts) }

var pictureParts = sortedParts()

func sortedParts() []string {
	var names []string
	for _, group := range partsByScreen {
		for _, p := range group.parts {
			names = append(names, p.name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// MissingParts returns a warning for each of the named parts that the lesson's screen lacks.
func (l *Lesson) MissingParts(names []string) (warnings []error) {
	for _, name := range names {
		if slices.Contains(pictureParts, name) && !l.hasPart(name) {
			warnings = append(warnings,
				fmt.Errorf("the %s screen has no part %.40q, so naming it does nothing",
					l.Screen, name))
		} else if l.needsMachineFor(name) {
			warnings = append(warnings,
				fmt.Errorf("only a machine has the part %q, so naming it does nothing", name))
		}
	}
	return warnings
}

// needsMachineFor reports whether the lesson would draw a part only with a running clock.
func (l *Lesson) needsMachineFor(name string) bool {
	hasRequests := slices.ContainsFunc(append([]string{l.Screen}, l.sceneScreens...),
		func(screen string) bool { return l.arrangementAt(screen) == subject.Requests })
	return !l.IsMachine() && (name == "ledgers" || name == "requests" && !hasRequests)
}

// hasPart reports whether the lesson's screen has a part, or that of one of its scenes.
func (l *Lesson) hasPart(name string) bool {
	return slices.ContainsFunc(append([]string{l.Screen}, l.sceneScreens...),
		func(screen string) bool { return slices.Contains(partsOf(screen), name) })
}
