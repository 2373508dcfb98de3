package article

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/viz/app"
)

// Moment is what a cue shows, or several cues in a row. Where the figure does not stay in view, a
// still of it stands under the first of their paragraphs. Those that a block names are all
// that it shows until a press. Its stops and its value are the figure's.
type Moment struct {
	// Stop and Choice are those of the cues.
	Stop, Choice string
	// From is where the motion into it begins. If it is empty, that is where the moment before
	// has ended, or else the stop before.
	From string
	// Terms name the objects that the paragraphs speak of.
	Terms []string
}

// gatherMoments lists those of each figure that has cues. Playing a figure completes its cues and
// its terms, so this is done again afterwards.
func (d *Document) gatherMoments() {
	for _, f := range d.Figures {
		d.gatherMomentsOf(f)
	}
}

func (d *Document) gatherMomentsOf(f *Figure) {
	list := slices.Clone(f.ownMoments)
	var before *cueLink
	for _, c := range d.cues {
		if c.Figure < 0 || d.Figures[c.Figure] != f {
			continue
		}
		c.SharesStill = c.repeats(before)
		if !c.SharesStill {
			list = append(list, Moment{Stop: c.Stop, Choice: c.Choice, From: c.From})
		}
		c.Moment = len(list) - 1
		m := &list[c.Moment]
		m.Terms = append(m.Terms, d.termsBeside(c, f)...)
		before = c
	}
	if list != nil { // otherwise its page may have set them
		f.Moments = list
	}
}

// HasCues reports whether any paragraph has one.
func (d *Document) HasCues() bool { return len(d.cues) > 0 }

// checkMoment requires that the figure has its stops and its value. The session is at the figure's
// link, and may be left at another value. The error goes on after "the figure".
func (f *Figure) checkMoment(s *app.Session, m Moment) error {
	if f.isReadersAlone() {
		return errReadersAlone
	}
	if err := choose(s, m.Choice); err != nil {
		return err
	}
	stops := s.FigureReport().StopIDs()
	for _, stop := range []string{m.Stop, cmp.Or(m.From, m.Stop)} {
		if !slices.Contains(stops, stop) {
			return fmt.Errorf("has no stop %.40q; it has %s", stop, listed(stops))
		}
	}
	return nil
}

var errReadersAlone = errors.New("is steps, a machine or a task, which only its reader moves")

func (f *Figure) isReadersAlone() bool { return f.IsStepped() || f.machine || f.task != nil }

// repeats reports whether the figure's cue before it stands right above, and shows the same.
func (c *cueLink) repeats(before *cueLink) bool {
	if before == nil || c.paragraph.PreviousSibling() != before.paragraph {
		return false
	}
	return c.Stop == before.Stop && c.Choice == before.Choice
}

// termsBeside names the objects of a figure to which a cue's paragraph points.
func (d *Document) termsBeside(c *cueLink, f *Figure) (names []string) {
	for _, l := range d.links {
		if l.isTerm() && isInside(l.node, c.paragraph) && d.figureOf(l) == f {
			names = append(names, f.object(l.query().Get("object")).Name)
		}
	}
	return names
}

// startOfMoment is the stop at which the motion into one of the figure's moments begins. It is the
// moment's own stop if nothing moves. The session is at that moment.
func (f *Figure) startOfMoment(index int, s *app.Session) string {
	m, stops := f.Moments[index], s.FigureReport().StopIDs()
	if m.From != "" {
		return m.From
	}
	earlier := stops[:max(slices.Index(stops, m.Stop), 0)]
	if len(earlier) == 0 {
		return m.Stop
	}
	if index > 0 {
		last := f.Moments[index-1]
		if last.Choice == m.Choice && slices.Contains(earlier, last.Stop) {
			return last.Stop
		}
	}
	return earlier[len(earlier)-1]
}
