package lesson

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/outage"
	"highwater/sim/world"
)

// stop plays a say, ask or sandbox block.
func (r *runner) stop(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil {
		return err
	}
	shown := r.now().all(shownIf)
	r.stopShown = shown
	step, w, err := r.stopPosition(ln)
	if !shown {
		r.skipStop(ln)
		if err != nil { // back= need not fit a stop that is not shown
			step, w, err = r.player.Len(), r.player.World(), nil
		}
	}
	if err != nil {
		return err
	}
	picture, invalid := parsePicture(ln)
	if shown {
		invalid = cmp.Or(invalid, r.followSubject(b, ln), r.followTime(picture.Time, w),
			r.checkOwner(picture.Owner, w))
	}
	picture.Subject, picture.Time = r.subject, r.time
	s := Stop{ID: ln.Value("at"), Step: step, Focus: ln.Value("focus"), Picture: picture,
		Pace:    int(ln.Number("pace", 100)),
		Sandbox: ln.Verb == "sandbox", Forecast: ln.Value("forecast")}
	_, s.Advice = ln.Get("advice")
	cure, cured := r.cure(ln)
	if shown || cured {
		invalid = cmp.Or(invalid, r.bindOutcome(&s, ln, w), r.bindGame(&s, ln, w), r.joinScene(&s))
	}
	s.Cure = cure
	if shown {
		r.Stops = append(r.Stops, s) // conditions can now test its outcome
	}
	err = r.judgeAnswers(w, step, func(q *openQuestion) bool {
		return q.outcome == s.ID || q.outcome == "" && shown && step > q.step
	})
	if cured {
		var textErr error
		s.Say, textErr = r.expandAt(w, r.player.Timeline(), b.say(r.at(w, step)).Cured)
		r.Cured, err = append(r.Cured, s), cmp.Or(err, textErr)
	}
	if !shown {
		return err
	}
	return errors.Join(r.showStop(b, ln, w, err), invalid)
}

// showStop completes the latest stop. Its texts report no error after an earlier one.
func (r *runner) showStop(b *Block, ln line.Line, w *world.World, earlier error) error {
	s := &r.Stops[len(r.Stops)-1]
	r.refusal = nil
	r.checkStopObjects(b, ln, w)
	r.warnOfMissingParts(b, &s.Picture)
	if s.Step == r.player.Len() {
		r.warnIfEarly(b)
	}
	s.Aliases, r.skipped = append(r.skipped, stopNames(ln)[1:]...), nil
	var unknown, unbound error
	s.Why, unknown = asked(ln)
	holds := r.at(w, s.Step)
	if ln.Verb == "ask" { // judgeAnswers decides again, when the outcome is known
		holds = r.Lesson.assuming(r.Set, false)
	}
	c := b.say(holds)
	textErr := r.setTexts(s, b, &c, w, r.player.Timeline())
	r.warnOfEmptyFacts(b, &c, w)
	r.warnOfFirstCheck(b, w)
	if ln.Verb == "ask" {
		unbound = r.awaitOutcome(b, ln, c.holds)
	}
	return errors.Join(cmp.Or(earlier, textErr), unknown, unbound)
}

// setTexts gives a stop the texts of a case, with the facts of its world.
func (r *runner) setTexts(s *Stop, b *Block, c *CaseSay, w *world.World,
	history outage.Source) (err error) {
	fill := func(text Say) Say {
		text, textErr := r.expandAt(w, history, text)
		err = cmp.Or(err, textErr)
		return text
	}
	s.Next, s.Line = fill(c.Next), fill(cmp.Or(c.Line, c.Watch))
	s.Say, s.Watch, s.Picture.Note = fill(c.Say), fill(c.Watch), fill(c.Note)
	// A note is plain text. Its code spans only mark the names for a rename.
	s.Picture.Note.RU = strings.ReplaceAll(s.Picture.Note.RU, "`", "")
	s.Picture.Note.EN = strings.ReplaceAll(s.Picture.Note.EN, "`", "")
	if c.Why != (Say{}) {
		s.WhyQuestion, s.WhyAnswer = fill(c.Why), fill(c.Because)
	}
	if b.Verb == "ask" {
		s.Ask = b.question(s, c, fill)
	}
	if slices.ContainsFunc(r.own, r.Lesson.renames) {
		return err // whoever renames cannot shorten the note
	}
	return errors.Join(err, checkNoteLength(s.Picture.Note))
}

// Tone is that of the stop's outcome, as conditions name it.
func (s *Stop) Tone() string { return s.tone }

// Fill fills in the parameters and facts of a text, as in the caption of one of the run's stops.
func (r *Run) Fill(s *Stop, text Say) (Say, error) {
	return r.expandAt(r.Timeline.World(s.Step), timelinePrefix{r.Timeline, s.Step}, text)
}

// expandAt fills in the parameters of a text, and its facts as they are in a world.
func (r *Run) expandAt(w *world.World, history outage.Source, text Say) (Say, error) {
	text, paramErr := r.withParams(text)
	text, factErr := withFacts(w, history, text)
	return text, cmp.Or(paramErr, factErr)
}
