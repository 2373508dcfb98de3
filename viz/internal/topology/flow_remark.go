package topology

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// A remark is a note that every stop of a scene has on the same producer. It tells what that
// producer is doing, and so stands in its card, where it stays between the stops.

const remarkHeight, remarkSize = 2 * textLine, theme.Body + 1

func isNoteOn(name string) func(view.Callout) bool {
	return func(c view.Callout) bool { return !c.Countdown && slices.Contains(c.Objects, name) }
}

// remarkOn returns the wrappings of a producer's remark, or nil if it has none.
func (c *cast) remarkOn(name string) (forms [][]string) {
	for _, stop := range c.stops {
		i := slices.IndexFunc(stop.Callouts, isNoteOn(name))
		if i < 0 || stop.Scene == nil ||
			forms != nil && !slices.Equal(forms[0], stop.Callouts[i].Forms[0]) {
			return nil
		}
		forms = stop.Callouts[i].Forms
	}
	return forms
}

func (c *cast) hasRemark() bool {
	return slices.ContainsFunc(c.producers, func(name string) bool {
		return c.remarkOn(name) != nil
	})
}

// placeRemark chooses the first wrapping that fits a box. Without one, it stays an ordinary note.
func (d *draft) placeRemark(s *sender, b draw.Box) {
	tooWide := func(line string) bool { return d.in.Theme.Words(theme.Body).Width(line) > b.W }
	for _, lines := range d.cast.remarkOn(s.name) {
		if float32(len(lines)*(remarkSize+2)) <= b.H && !slices.ContainsFunc(lines, tooWide) {
			s.remark, s.remarkLines = b, lines
			return
		}
	}
}

// drawRemark writes a producer's remark, and takes it from the notes that are drawn over the
// screen.
func (f *flow) drawRemark(s *sender) {
	if s.remark.Empty() {
		return
	}
	f.in.Callouts = slices.DeleteFunc(slices.Clone(f.in.Callouts), isNoteOn(s.name))
	rows := textRows(s.remark, len(s.remarkLines))
	logview.Note(f.Kit, "remark", s.remark, func() {
		for i, line := range s.remarkLines {
			f.label(rows[i], f.T.Words(remarkSize), line)
		}
	})
}
