package player

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// cues caches what the screens are told about the stops of a run.
type cues struct {
	actions []view.Action
	stop    int   // the index that last belongs to
	full    bool  // whether it is of the full picture
	shown   []int // the stops that share its layout
	last    view.Cue
	parts   subject.Parts
}

// Cue describes the stop that a moment rests at or is heading for, as the figure shows it. After
// the last stop, the rest of the run counts as one transition.
func (f *Figure) Cue(r *Run, beat float32) view.Cue {
	if r.derived.cues == nil {
		r.derived.cues = &cues{actions: view.NewActions(r.walk), stop: -1}
	}
	i, cached := r.StopAhead(beat), r.derived.cues
	shown := f.ShownStops(r.Home(), r.SceneAt(i).Name)
	if cached.stop != i || cached.full != f.Full || !slices.Equal(cached.shown, shown) {
		cached.stop, cached.full, cached.shown = i, f.Full, shown
		cached.last, cached.parts = r.cueOf(i), r.partsAt(i, f.Full)
		r.addSubject(&cached.last, i, shown, f.Full)
	}
	c := cached.last
	if f.HasRange(r) && !cached.parts.ByName {
		c.Subjects = f.withEarlierKeys(r, i, &c)
	}
	c.Parts = f.partsFrom(r, i, cached.parts)
	return c
}

func (r *Run) cueOf(stop int) view.Cue {
	c := view.Cue{To: r.Timeline.Len(), Actions: r.derived.cues.actions,
		Place: view.Selection{Topic: -1}, Acted: stop >= len(r.Stops)}
	if stop < len(r.Stops) {
		c.To = r.Steps[stop]
	}
	for _, step := range r.Steps {
		if step < c.To {
			c.From = step
		}
	}
	c.Scene = r.SceneAt(stop)
	if c.Scene.From < c.To {
		c.From = max(c.From, c.Scene.From)
	}
	c.Start, c.End = r.World(c.From), r.World(c.To)
	for i := range min(stop+1, len(r.Stops)) {
		st := &r.Stops[i]
		focus, ok := actions.ParseObject(st.Focus, c.End)
		if ok && focus.Node.IsBroker() {
			c.Place.Node = focus.Node
			if focus.Topic >= 0 {
				c.Place = focus
			}
		}
		if i == stop {
			c.Focus, c.Subjects = focus, r.subjects(st, c.End)
			c.Quoted = codeSpans(st)
			c.Keep = view.Offsets{From: st.Picture.KeepFrom, To: st.Picture.KeepTo}
			c.Repeated = i > 0 && r.Steps[i-1] == c.To && r.Stops[i-1].Ask == nil
		}
	}
	return c
}

// codeSpans returns what stands in backticks in a stop's text, in both languages.
func codeSpans(st *lesson.Stop) (spans []string) {
	for i, span := range strings.Split(stopText(st).EN+stopText(st).RU, "`") {
		if i%2 == 1 {
			spans = append(spans, span)
		}
	}
	return spans
}

func stopText(st *lesson.Stop) lesson.Say {
	if st.Ask != nil {
		return st.Ask.Ask
	}
	return st.Say
}

// subjects are the clients, groups, topics and keys in a stop's focus and in its code spans.
func (r *Run) subjects(st *lesson.Stop, w *world.World) []view.Subject {
	var out []view.Subject
	for _, span := range append([]string{st.Focus}, codeSpans(st)...) {
		name, _, _ := strings.Cut(span, "=")
		if name == "" {
			continue
		}
		for _, kind := range r.kindsOf(name, w, st.Step) {
			if named := (view.Subject{Kind: kind, Name: name}); !slices.Contains(out, named) {
				out = append(out, named)
			}
		}
	}
	return out
}

// kindsOf lists what has a name after a step.
func (r *Run) kindsOf(name string, w *world.World, step int) (kinds []view.SubjectKind) {
	if w.Producer(name) != nil || w.Consumer(name) != nil || w.Maker(name) != nil {
		kinds = append(kinds, view.SubjectClient)
	}
	if slices.ContainsFunc(r.derived.cues.actions, func(a view.Action) bool {
		return a.Group() == name && a.Step <= step
	}) {
		kinds = append(kinds, view.SubjectGroup)
	}
	if t, ok := cluster.TopicNamed(w, name); ok && !cluster.Topic(w, t).Internal() {
		kinds = append(kinds, view.SubjectTopic)
	}
	if len(kinds) == 0 && r.Overview().Written(name, step) {
		kinds = append(kinds, view.SubjectKey)
	}
	return kinds
}

// AddParts lets a cue show more parts, unless the figure hides them.
func (f *Figure) AddParts(c *view.Cue, names []string) {
	if len(names) > 0 {
		c.Parts = f.override((&Figure{Show: names}).override(c.Parts))
	}
}

// SetParts lets the cue of a flow show these parts and no others.
func (f *Figure) SetParts(c *view.Cue, names []string) {
	c.Parts = f.override(subject.Parts{ByName: true, Shown: names, Arrangement: subject.Flow})
}
