package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/view"
)

// ownRecordsMax is how many records one of the learner's commands may write, and have them join the
// subject. More are filler.
const ownRecordsMax = 3

// stopInForce is the stop whose declarations hold on the way to stop i, which may be the one after
// the last. It is nil if the run has no stops.
func (r *Run) stopInForce(i int) *lesson.Stop {
	if len(r.Stops) == 0 {
		return nil
	}
	return &r.Stops[min(i, len(r.Stops)-1)]
}

// addSubject tells a cue what its stop is about, and whether it has an outcome. The full picture,
// and a stop without a subject, are about every record.
func (r *Run) addSubject(c *view.Cue, stop int, scene []int, full bool) {
	c.Subject = &subject.Subject{All: true}
	declared := r.stopInForce(stop)
	if declared == nil {
		return
	}
	c.HasOutcome = declared.Outcome != ""
	if !full {
		c.Owner = declared.Picture.Owner
	}
	if declared.Picture.Subject != nil {
		c.Spotlight = r.resolve(*declared.Picture.Subject, c.End, c.Actions)
		c.Spotlight.All = c.Spotlight.All || full
		c.Subject = r.resolve(r.subjectOf(scene, declared), c.End, c.Actions)
		c.Subject.All = c.Subject.All || full
		c.Subject.Since = c.Scene.From
		c.Subjects = namesIn(c.Spotlight)
		if named := declared.Picture.Subject; declared.Sandbox && !c.Spotlight.All &&
			len(named.Keys)+len(named.Offsets) == 0 { // a task about new records starts afresh
			c.Subject.Since = declared.Step
		}
		// Among several copies a record is followed by its offset, and its key decides nothing.
		parts := lesson.ScreenParts(r.ScreenAt(stop))
		c.Subject.OneHue = parts.ComparesReplicas() || parts.Arrangement == subject.Sites
	}
	if full { // its legend must not list the keys of other variants
		c.Subjects = slices.DeleteFunc(c.Subjects, func(s view.Subject) bool {
			return s.Kind == view.SubjectKey && !r.Overview().Written(s.Name, c.To)
		})
	}
}

// subjectOf is all that the stops of a scene are about, so that a record keeps its name and size.
func (r *Run) subjectOf(scene []int, own *lesson.Stop) subject.Subject {
	all := subject.Subject{Clients: own.Scene.Cast.Clients}
	for _, i := range scene {
		if declared := r.Home().Stops[i].Picture.Subject; declared != nil {
			all.Add(declared)
		}
	}
	all.Add(own.Picture.Subject)
	return all
}

// resolve finds a subject's transactions in a world, and adds the learner's own records to it.
func (r *Run) resolve(s subject.Subject, w *world.World, actions []view.Action) *subject.Subject {
	for _, name := range s.Transactions {
		if p := w.Producer(name); p != nil && p.Client.ProducerID.PID >= 0 {
			s.ProducerIDs = append(s.ProducerIDs, p.Client.ProducerID.PID)
		}
	}
	s.Offsets = slices.Clip(s.Offsets)
	written := map[int]int64{} // by step
	for _, a := range actions {
		if a.Kind == view.Wrote {
			written[a.Step] += a.Last - a.First + 1
		}
	}
	for _, a := range actions {
		if r.Forked && a.Step > r.ForkStep && a.Kind == view.Wrote &&
			written[a.Step] <= ownRecordsMax {
			s.Offsets = append(s.Offsets, subject.Offsets{First: a.First, Last: a.Last,
				Partition: &subject.Partition{Topic: a.Topic, Index: a.Part}})
		}
	}
	s.Keys = slices.Concat(s.Keys, r.ownSends())
	return &s
}

// subjectKeys lists the keys that the run's subjects name.
func (r *Run) subjectKeys() (keys []string) {
	for i := range r.Stops {
		if s := r.Stops[i].Picture.Subject; s != nil {
			for _, key := range s.Keys {
				keys = append(keys, key.Name)
			}
		}
	}
	return keys
}

// ownSendsMax is how many records the learner may send in a row, and have them join the subject.
const ownSendsMax = 6

// ownSends returns the records that the learner has sent without waiting for the result. They may
// never get an offset.
func (r *Run) ownSends() (keys []subject.Key) {
	if !r.Forked || r.Lesson.Arrangement() != subject.Requests {
		return nil
	}
	deliveries, sent := r.Overview().Deliveries, map[int]int{}
	for _, send := range deliveries.Sends {
		sent[send.Step]++
	}
	for _, send := range deliveries.Sends {
		if send.Step > r.ForkStep && sent[send.Step] <= ownSendsMax && !send.Record.NoKey {
			keys = append(keys,
				subject.Key{Name: send.Record.Key, Value: send.Record.Value, HasValue: true})
		}
	}
	return keys
}

// namesIn lists the keys and clients of a subject, for the screens to keep in view.
func namesIn(s *subject.Subject) (names []view.Subject) {
	for _, key := range s.Keys {
		names = append(names, view.Subject{Kind: view.SubjectKey, Name: key.Name})
	}
	for _, name := range s.Clients {
		names = append(names, view.Subject{Kind: view.SubjectClient, Name: name},
			view.Subject{Kind: view.SubjectGroup, Name: name})
	}
	return names
}

// outcomeKey identifies an outcome that has been computed.
type outcomeKey struct {
	stop, step int
	lang       i18n.Lang
}

// OutcomeAt is the first owner's outcome at a moment.
func (r *Run) OutcomeAt(beat float32, lang i18n.Lang) subject.Outcome {
	if all := r.OutcomesAt(beat, lang); len(all) > 0 && all[0].Text != "" {
		return all[0]
	}
	return subject.Outcome{}
}

// OutcomesAt is the outcome to draw at a moment, for each owner. It appears once its stop is
// reached, so that it gives nothing away. From there on it follows the simulation, until a stop
// declares another.
func (r *Run) OutcomesAt(beat float32, lang i18n.Lang) []subject.Outcome {
	i, step := r.StopAhead(beat), r.Complete(beat)
	stop := r.stopInForce(i)
	if stop == nil || stop.Outcome == "" {
		return nil
	}
	continues := i == len(r.Stops) || i > 0 && r.Stops[i-1].Outcome == stop.Outcome &&
		r.Stops[i-1].Scene.Name == stop.Scene.Name
	if !continues && step < r.Steps[i] {
		return nil
	}
	d, key := &r.derived, outcomeKey{i, step, lang}
	if d.outcomes == nil {
		d.outcomes = map[outcomeKey][]subject.Outcome{}
	}
	if _, known := d.outcomes[key]; !known {
		d.outcomes[key] = stop.OutcomesAt(r.World(step), r.Timeline, step, string(lang))
	}
	return d.outcomes[key]
}
