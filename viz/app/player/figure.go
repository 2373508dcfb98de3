package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Bare is the layout that draws only the picture, over a range of stops.
const Bare = "bare"

// Figure is what an author or a page has asked of the picture. For example, a block with "to: lost"
// and "hide: followers" ends playback at that stop, and leaves the followers out.
//
// It changes what is shown of a run, and never what the cluster does. Reset clears the fields that
// belong to the open lesson.
type Figure struct {
	Layout  string     // "", "figure", "player", "lab" or Bare
	Page    theme.Page // the colours of the page around a bare figure
	Caption *string    // replaces the lesson's captions in frames
	Full    bool       // the full picture is shown, whatever a stop's subject

	// The other fields belong to the open lesson.
	From, To   string // places, as in links; empty for the ends of the story
	Still      string // the stop that stands for the figure
	Show, Hide []string
	Control    string // the parameter that the reader can change
	// ControlValue is the one that the author gave it.
	ControlValue string
	// HasLines says that its player shows lines, which need time to be read.
	HasLines bool
	dormant  []renaming // of names that the current variant and parameters do not use
	parting  parting
}

// Reset drops what belongs to the open lesson.
func (f *Figure) Reset() {
	*f = Figure{Layout: f.Layout, Page: f.Page, Caption: f.Caption, Full: f.Full}
}

// IsBare reports whether only the picture is drawn.
func (f *Figure) IsBare() bool { return f.Layout == Bare }

// HasRange reports whether playback is limited to a range. A running clock has no end to stop at.
func (f *Figure) HasRange(r *Run) bool { return f.IsBare() && !r.Live() }

// Parts are the optional parts of the picture at a moment.
func (f *Figure) Parts(r *Run, beat float32) subject.Parts {
	stop := r.StopAhead(beat)
	return f.partsFrom(r, stop, r.partsAt(stop, f.Full))
}

// partsFrom changes a stop's parts for the figure. One that ends before its scene does has its own
// climax.
func (f *Figure) partsFrom(r *Run, stop int, parts subject.Parts) subject.Parts {
	if slices.Contains(parts.Hidden, "outcome") && f.IsBare() && stop == f.StillStop(r) {
		parts.Hidden = slices.DeleteFunc(slices.Clone(parts.Hidden),
			func(part string) bool { return part == "outcome" })
	}
	return f.override(parts)
}

// Span is the part of a run that can be shown.
type Span struct {
	First, Last float32 // beats
	Stops       []int
}

// InStory is false for questions, advice, cure offers and tasks.
func InStory(st *lesson.Stop) bool {
	return st.Ask == nil && !st.Advice && !st.Sandbox && st.Cure == nil
}

// Span resolves the range in a run. An end that the run lacks, as it may after a change of
// parameter, becomes that end of the story.
func (f *Figure) Span(r *Run) Span {
	named := []int{r.FindStop(f.From), r.FindStop(f.To), r.FindStop(f.Still)}
	sp := Span{Last: r.Plan.Total, Stops: make([]int, 0, len(r.Stops))}
	for i := range r.Stops {
		if InStory(&r.Stops[i]) || slices.Contains(named, i) {
			sp.Stops = append(sp.Stops, i)
		}
	}
	if n := len(sp.Stops); n > 0 {
		sp.First = r.StopBeat(sp.Stops[0])
		if !r.Forked {
			sp.Last = r.StopBeat(sp.Stops[n-1])
		}
	}
	if beat, ok := r.BeatOf(f.To); ok {
		sp.First, sp.Last = min(sp.First, beat), beat
	}
	if beat, ok := r.BeatOf(f.From); ok {
		sp.First = beat
	}
	sp.Last = max(sp.First, sp.Last)
	sp.Stops = slices.DeleteFunc(sp.Stops, func(i int) bool { return !sp.Has(r.StopBeat(i)) })
	return sp
}

// StillStop is the stop that stands for the figure: the one named, or else the last of its range.
// It is -1 if the range has none.
func (f *Figure) StillStop(r *Run) int {
	stops := f.Span(r).Stops
	if named := r.FindStop(f.Still); slices.Contains(stops, named) {
		return named
	}
	if len(stops) == 0 {
		return -1
	}
	return stops[len(stops)-1]
}

// Has reports whether a moment lies in the span.
func (sp Span) Has(beat float32) bool {
	return sp.First-Reached <= beat && beat <= sp.Last+Reached
}

// Rests are the beats at which a figure stands still: its stops and its ends.
func (sp Span) Rests(r *Run) []float32 {
	beats := []float32{sp.First}
	for _, i := range sp.Stops {
		beats = append(beats, r.StopBeat(i))
	}
	return slices.Compact(append(beats, sp.Last))
}

// Controlled is the parameter that is offered as a control, or nil.
func (f *Figure) Controlled(l *lesson.Lesson) *lesson.Param {
	for i := range l.Params {
		if l.Params[i].Name == f.Control {
			return &l.Params[i]
		}
	}
	return nil
}

// override lets the author's show and hide win over the stops' own.
func (f *Figure) override(p subject.Parts) subject.Parts {
	if len(f.Show)+len(f.Hide) == 0 {
		return p
	}
	show, hide := f.Show, f.Hide
	return subject.Parts{
		ByName: p.ByName, Usual: p.Usual, Arrangement: p.Arrangement,
		Wanted: append(without(slices.Clone(p.Wanted), hide), show...),
		Shown:  append(without(slices.Clone(p.Shown), hide), show...),
		Hidden: append(without(slices.Clone(p.Hidden), show), hide...),
	}
}

// withEarlierKeys adds to a stop's subjects the keys that the range has named before it. One
// paragraph describes the whole range, so they must stay in view.
func (f *Figure) withEarlierKeys(r *Run, stop int, c *view.Cue) []view.Subject {
	subjects := slices.Clip(c.Subjects)
	for _, i := range f.Span(r).Stops {
		if i >= stop {
			break
		}
		for _, named := range r.subjects(&r.Stops[i], c.End) {
			if named.Kind == view.SubjectKey && !slices.Contains(subjects, named) {
				subjects = append(subjects, named)
			}
		}
	}
	return subjects
}
