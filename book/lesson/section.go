package lesson

import (
	"errors"
	"fmt"
	"slices"

	"highwater/sim/line"
)

// VariantGroup is a heading in a live scenario's list of variants, with the IDs of those under it.
type VariantGroup struct {
	Title    Say
	Variants []string
}

func (l *Lesson) takeSection(ln line.Line, title Say) error {
	if !l.declaresClock {
		return errors.New("a section needs clock=running on the lesson line")
	}
	var known, listed []string
	for _, v := range l.Variants {
		known = append(known, v.ID)
	}
	for _, earlier := range l.Sections {
		listed = append(listed, earlier.Variants...)
	}
	variants, _ := ln.Get("variants")
	for _, id := range variants.Vals {
		if !slices.Contains(known, id) {
			return fmt.Errorf("variants=: no variant %.40q is declared above%s", id,
				hint(line.Nearest(id, known)))
		}
		if slices.Contains(listed, id) {
			return fmt.Errorf("variants=: %q is listed twice", id)
		}
		listed = append(listed, id)
	}
	l.Sections = append(l.Sections, VariantGroup{Title: title, Variants: variants.Vals})
	return nil
}
