package player

import (
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// SceneSubject is the records that the scene of a stop is about. It is nil if that is all of them,
// as it is once the learner has acted.
func (r *Run) SceneSubject(stop int, w *world.World) *subject.Subject {
	own := r.stopInForce(stop)
	if own == nil || own.Picture.Subject == nil || r.Forked {
		return nil
	}
	return r.resolve(r.subjectOf(r.StopsOf(own.Scene.Name), own), w, nil)
}

// RunOf wraps a lesson that was played outside a library.
func RunOf(played *lesson.Run) *Run {
	lib := NewLibrary()
	return lib.newRun(played, played.Variant.ID, nil)
}
