package app

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/world"
	"highwater/text/markup"
	"highwater/viz/app/player"
)

// premise is what a moment's picture rests on. Any of its texts may be empty, but a badge always
// has its notice.
type premise struct {
	// notice is the sentence about a system that is not Apache Kafka, and note is the scene's own.
	notice, note string
	// badge stands for the notice in the picture.
	badge string
}

func (p premise) inFull() string { return strings.TrimSpace(p.notice + " " + p.note) }

// premise is empty for a machine, which names its systems on its cards.
func (s *snapshot) premise(r *player.Run, beat float32) (p premise) {
	if len(r.Stops) == 0 || r.Lesson.IsMachine() || r.Live() && !s.figure.IsBare() {
		return p
	}
	hidden := s.figure.Parts(r, beat).Hidden
	hasNotes, isBrief := !slices.Contains(hidden, "notes"), slices.Contains(hidden, "notice")
	if !hasNotes && !isBrief {
		return p
	}
	stop := min(r.StopAhead(beat), len(r.Stops)-1)
	// The reader, or the other run, may have changed the setting that the note names.
	if hasNotes && (s.figure.IsBare() || !r.Forked && s.compared() == player.NoComparison) {
		p.note = r.Stops[stop].Premise.In(string(s.lang))
	}
	if h := r.Lesson.History; h != nil && p.note == "" && hasNotes && s.figure.IsBare() {
		p.note = noteOf(h) // a page has it beside the lines
	}
	key, w := "premise."+r.Lesson.Differs, r.State(r.Steps[stop]).World
	if !s.texts.Has(key) || p.note != "" && len(w.Makers) > 0 {
		return p // MirrorMaker 2 is Kafka's own
	}
	p.notice = s.say(key)
	if (p.note != "" || s.figure.IsBare() && isBrief) && isAllOf(r.Lesson.Differs, w) {
		p.badge = s.say(key + "-badge")
	}
	if !hasNotes && p.badge == "" {
		return premise{} // only a badge outlasts the notes
	}
	return p
}

// isAllOf reports whether a world has a system without Apache Kafka's counterpart. A badge reads as
// the label of the whole picture, so any other world needs the sentence.
func isAllOf(system string, w *world.World) bool {
	if system != "redpanda" {
		return len(w.Makers) == 0
	}
	coordinates := make([]bool, len(w.Clusters))
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			if r.Coordinator != nil {
				coordinates[b.ID.Cluster()] = true
			}
		}
	}
	return !slices.Contains(coordinates, false)
}

// noteOf has as much of a history's note as leaves room for its picture.
func noteOf(h *lesson.History) string {
	const lengthMax = 400
	if note := []rune(h.Note); len(note) > lengthMax {
		return markup.Escape(string(note[:lengthMax])) + "…"
	}
	return markup.Escape(h.Note)
}
