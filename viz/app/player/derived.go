package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/explain/chain"
	"highwater/explain/subject"
	"highwater/sim/check"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/story"
	"highwater/viz/view"
)

// derived is what follows from a run's whole timeline. Each part is computed when it is first
// needed, and all are dropped when the clock adds an event.
type derived struct {
	overview *view.Overview
	copies   *view.Copies
	mirrors  *view.Mirrors
	diary    *view.Diary
	readings []view.Reading
	cues     *cues
	followed *followed

	intervals map[int]foundIntervals // by stop

	outcomes map[outcomeKey][]subject.Outcome
	chains   map[chain.Ref][]chain.Link

	sentences    map[int]string // by step
	sentenceLang i18n.Lang

	lanes    []view.TrackLane
	lanesKey LanesKey

	judged, broke bool
	prepared      bool // for a slider

	pictures   map[string]lesson.Picture // by stop
	words      stopWords
	stopWorlds []*world.World
}

// Overview is what the run as a whole tells. A learner's own run keeps the lesson's key colours.
func (r *Run) Overview() *view.Overview {
	d := &r.derived
	if d.overview == nil {
		d.overview = view.NewOverview(r.source(), r.caches.records)
		d.overview.Renamed = r.renamedKeys(d.overview.Keys)
		d.overview.Prefer(slices.Concat(d.overview.Renamed, r.subjectKeys()))
		if r.base != nil && !r.Live() {
			d.overview.KeepColours(r.base.Overview())
		}
		if !r.OnClusterScreen() {
			r.Copies() // it names further keys, whose colours must not depend on who asks first
		}
	}
	return d.overview
}

// Copies is what the replicas have held.
func (r *Run) Copies() *view.Copies {
	d := &r.derived
	overview := r.Overview()
	if d.copies == nil {
		d.copies = view.NewCopies(r.source(), overview, view.NewCache())
		d.copies.Outline = view.NewOutline(r.source(), r.Steps)
	}
	return d.copies
}

// Mirrors is what the run tells of mirroring.
func (r *Run) Mirrors() *view.Mirrors {
	if r.derived.mirrors == nil {
		r.derived.mirrors = view.NewMirrors(r.walk)
	}
	return r.derived.mirrors
}

// Diary says when things happened to the logs, and what consumers have read.
func (r *Run) Diary() (*view.Diary, []view.Reading) {
	d := &r.derived
	if d.diary == nil {
		d.diary = view.NewDiary(r.source(), r.caches.records)
		d.readings = view.NewReadings(r.source(), r.caches.records)
	}
	return d.diary, d.readings
}

// Chain follows an event back to its causes.
func (r *Run) Chain(at chain.Ref) []chain.Link {
	d := &r.derived
	if d.chains == nil {
		d.chains = map[chain.Ref][]chain.Link{}
	}
	if _, known := d.chains[at]; !known {
		d.chains[at] = chain.Of(r.Timeline, at.Step, at.Event)
	}
	return d.chains[at]
}

// Sentence says what happened in step n, which is at least 1.
func (r *Run) Sentence(texts *i18n.Texts, lang i18n.Lang, n int) string {
	d := &r.derived
	if d.sentences == nil || d.sentenceLang != lang {
		d.sentences, d.sentenceLang = map[int]string{}, lang
	}
	if d.sentences[n] == "" {
		d.sentences[n] = story.Tell(texts, lang, r.World(n), r.Timeline.Step(n))
	}
	return d.sentences[n]
}

// LanesKey is what the lanes under the timeline depend on, besides the run.
type LanesKey struct {
	Lang    i18n.Lang
	Cluster int
}

// Lanes returns what build has returned for the same key.
func (r *Run) Lanes(key LanesKey, build func() []view.TrackLane) []view.TrackLane {
	d := &r.derived
	if d.lanes == nil || d.lanesKey != key {
		d.lanes, d.lanesKey = build(), key
	}
	return d.lanes
}

// Broke reports that the learner, and not the lesson, has violated the lesson's invariant, as far
// as the last world alone shows.
func (r *Run) Broke() bool {
	d := &r.derived
	if r.Forked && !d.judged {
		brokenAt := func(n int) bool {
			return slices.ContainsFunc(check.All(r.World(n)),
				func(v event.Violation) bool { return v.Name == r.Lesson.Find })
		}
		d.judged, d.broke = true, brokenAt(r.Timeline.Len()) && !brokenAt(r.ForkStep)
	}
	return d.broke
}
