package try

import (
	"highwater/explain/fate"
	"highwater/viz/app/replay"
)

// Other is the same scene with another value of its control, which Name says in words.
type Other struct {
	Scene *Scene
	Name  string
}

// Searches lists, for a setting that has changed nothing, one search for each other thing that the
// scene offers. A search plays the scene with that thing, both with and without the setting. If
// those two differ, it adds a note that says so, and returns true.
func (t *Try) Searches(others []Other) (searches []func() bool) {
	s := t.scene
	if !t.Result.IsSame || t.change.Setting == nil {
		return nil
	}
	add := func(scene *Scene, name string, base ...replay.Change) {
		searches = append(searches, func() bool {
			matters := scene.matters(t.change, base)
			if matters {
				t.Result.Verdict += " " + s.say("try.together", "other", name)
			}
			return matters
		})
	}
	for _, other := range others {
		add(other.Scene, other.Name)
	}
	for _, change := range s.changes() {
		if change.Setting.Key != t.change.Setting.Key {
			add(s, s.nameOf(change), change)
		}
	}
	return searches
}

// matters reports whether a change alters any fate once some others are made. It does not count if
// it merely undoes one of those, as acks=1 switches idempotence off.
func (s *Scene) matters(change replay.Change, base []replay.Change) bool {
	without, errWithout := s.script.With(base...)
	with, errWith := s.script.With(append(base, change)...)
	if errWithout != nil || errWith != nil { // Kafka refuses that pair, so nothing has been shown
		return false
	}
	original := fate.Read(without.Timeline, 1, without.Timeline.Len(), nil)
	changed := fate.Read(with.Timeline, 1, with.Timeline.Len(), nil)
	return change.Implied(original.World, changed.World) == nil &&
		len(s.compareTables(changed, original).Differing) > 0
}
