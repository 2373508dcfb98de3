package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/choice"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// partsAt follows a scene's declarations up to a stop, which may be the one after the last.
func (r *Run) partsAt(stop int, full bool) (p subject.Parts) {
	known := &r.Home().derived
	if known.pictures == nil {
		known.pictures = picturesOf(r.Home().Stops)
	}
	p = lesson.ScreenParts(r.ScreenAt(stop))
	for i := range min(stop+1, len(r.Stops)) {
		if r.Stops[i].Scene.Name != r.SceneAt(stop).Name {
			continue
		}
		id := r.Stops[i].ID
		if home := r.Home().Stops; id == "" && i < len(home) { // see ForkToEnding
			id = home[i].ID
		}
		picture, isKnown := known.pictures[id]
		if !isKnown { // a try has added the stop
			picture = r.Stops[i].Picture
		}
		p.Shown = append(without(p.Shown, picture.Hide), picture.Show...)
		p.Hidden = append(without(p.Hidden, picture.Show), picture.Hide...)
		if i == stop {
			p.Wanted = picture.Show
		}
	}
	p.Shown = append(p.Shown, without(r.partsOfTry(p.Arrangement), p.Hidden)...)
	declared := r.stopInForce(stop)
	if declared == nil || declared.Picture.Subject == nil {
		return p
	}
	if stop == len(r.Stops) { // the learner's own actions keep the picture
		p.Wanted = declared.Picture.Show
	}
	if full {
		p.Hidden = without(lesson.ScreenParts(r.ScreenAt(stop)).Hidden, p.Shown)
	}
	p.ByName = !full
	return p
}

func without(list, removed []string) []string {
	return slices.DeleteFunc(list, func(name string) bool { return slices.Contains(removed, name) })
}

// picturesOf returns the pictures of a lesson's stops, by stop name.
func picturesOf(stops []lesson.Stop) map[string]lesson.Picture {
	pictures := map[string]lesson.Picture{}
	for i := range stops {
		pictures[stops[i].ID] = stops[i].Picture
	}
	return pictures
}

// partsOfTry show the cause of a harm that a try has and its scene has not.
func (r *Run) partsOfTry(in subject.Arrangement) []string {
	if !r.IsTry || r.IsHarmless {
		return nil
	}
	known := r.Home().World(r.Home().Timeline.Len()).Damage()
	for _, harm := range r.World(r.Timeline.Len()).Damage() {
		if !slices.ContainsFunc(known, func(d world.Damage) bool { return d.Kind == harm.Kind }) {
			// The result says what a consumer would read, and a phone has no room for both.
			return slices.DeleteFunc(choice.Parts(in, choice.OfHarm(&harm)),
				func(name string) bool { return name == "table" })
		}
	}
	return nil
}

// DecidedParts show the decisions in the steps after one and up to another.
func (r *Run) DecidedParts(in subject.Arrangement, from, to int) []string {
	var decided choice.Decided
	w := r.World(to)
	for n := from + 1; n <= to; n++ {
		decided.Add(w, r.Timeline.Step(n).Events)
	}
	return choice.Parts(in, decided.Layers()...)
}

// ArrangementAt is that of a stop's picture.
func (r *Run) ArrangementAt(stop int) subject.Arrangement {
	return lesson.ScreenParts(r.ScreenAt(stop)).Arrangement
}
