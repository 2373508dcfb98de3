package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"unicode/utf8"

	"highwater/core/api"
	"highwater/sim/line"
)

// Limits of a lesson opened with Load.
const (
	variantsMax = 32
	stopsMax    = 100
	captionMax  = 2000 // characters, with parameters and facts filled in
	// workMax is in the units of trace.Player.Work, about a microsecond each.
	workMax      = 3_000_000
	bytesPerWork = 32
)

// ErrTooSlow is the error of a limited lesson whose simulation is too much work.
var ErrTooSlow = errors.New("the lesson takes too long to simulate; " +
	"use fewer or smaller records, or jump in place of a long wait")

// Load parses an untrusted lesson file for display. Unlike Parse it requires a stop, and it limits
// the lesson's size and the cost of playing it.
func Load(name string, src []byte) (*Lesson, error) {
	l, err := Parse(name, src)
	if err != nil {
		return nil, err
	}
	l.needsStop = true
	return l, l.Limit()
}

// Limit checks the lesson's size, and from then on limits the cost of playing it.
func (l *Lesson) Limit() error {
	found, stops, variants := problems{file: l.Name}, 0, 0
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.isStop() {
			stops++
			if stops == stopsMax+1 {
				found.add(b.At, fmt.Errorf("too many stops: at most %d", stopsMax))
			}
		}
		if b.Verb == "variant" {
			variants++
			if variants == variantsMax+1 {
				found.add(b.At, fmt.Errorf("too many variants: at most %d", variantsMax))
			}
		}
		for _, c := range b.Says {
			for _, text := range c.texts() {
				found.add(b.At, checkTextSize(*text))
			}
		}
	}
	l.limited = true
	return found.err()
}

// Limited reports whether Limit has been called, as it is for a user's file.
func (l *Lesson) Limited() bool { return l.limited }

func checkTextSize(texts ...Say) error {
	for _, s := range texts {
		if max(utf8.RuneCountInString(s.RU), utf8.RuneCountInString(s.EN)) > captionMax {
			return fmt.Errorf("the text is too long: at most %d characters", captionMax)
		}
	}
	return nil
}

// playBlocks goes on after an error, so that the author sees all of them.
func (r *runner) playBlocks() error {
	l := r.Lesson
	found := problems{file: l.Name}
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.followsSandbox() && len(r.Stops) == 0 { // its stop has failed
			r.Outputs, r.Ends = append(r.Outputs, nil), append(r.Ends, r.player.Len())
			continue
		}
		out, err := r.block(b)
		if refusal := r.refusalOf(b, err); refusal != nil && l.IsLevel() {
			return refusal
		}
		err, r.unjudged = cmp.Or(r.unjudged, err), nil
		found.add(r.blame(b, err))
		if err != nil {
			r.failedLines = append(r.failedLines, b.At)
		}
		r.Outputs, r.Ends = append(r.Outputs, out), append(r.Ends, r.player.Len())
		exceeded := r.checkLimits()
		found.add(b.At, exceeded)
		// Without a cluster, or with no room left, every later command would fail too.
		stuck := err != nil && (r.player.Len() == 0 || isPastLimit(err))
		arrived := r.until != "" && len(r.Stops) > 0 && r.Stops[len(r.Stops)-1].ID == r.until
		if arrived {
			r.resolveCasts()
		}
		hasTooManyProblems := len(found.list) > problemsMax && !l.skips
		if stuck || arrived || exceeded != nil || hasTooManyProblems {
			return l.refusal(&found)
		}
	}
	r.reportRefusal()
	if l.hasOnlyLines() && len(found.list) == 0 {
		r.finishRemarks()
	}
	r.Warnings = append(r.Warnings, l.secrets...)
	r.skip(&found)
	if l.History != nil && len(r.player.World().Brokers()) == 0 {
		found.add(l.Blocks[1].At, errNoCluster)
	} else if l.History != nil {
		r.frameHistory()
	}
	r.checkSubjectClients()
	r.resolveCasts()
	r.checkMoveObjects()
	r.warnOfUnmatchedSubjects()
	if len(found.list) == 0 {
		found.add(l.Blocks[len(l.Blocks)-1].At, r.judgeAnswers(r.player.World(), r.player.Len(),
			func(*openQuestion) bool { return true }))
		found.add(l.Blocks[len(l.Blocks)-1].At, r.unjudged)
		found.add(l.Blocks[0].At, r.checkScene())
	}
	if l.needsStop && !l.declaresClock && len(r.Stops) == 0 {
		found.add(l.Blocks[len(l.Blocks)-1].At,
			errors.New("the lesson has no stop; add say at=NAME and a caption"))
	}
	return l.refusal(&found)
}

// refusal is the error for a file's problems, or nil.
func (l *Lesson) refusal(found *problems) error {
	if l.hasOnlyLines() {
		return l.withOffers(found)
	}
	return found.err()
}

func (r *runner) checkLimits() error {
	switch {
	case !r.Lesson.limited:
	case r.cost() > workMax:
		return ErrTooSlow
	case len(r.Stops) > 0:
		s := &r.Stops[len(r.Stops)-1]
		return checkTextSize(s.Say, s.Watch, s.WhyQuestion, s.WhyAnswer)
	}
	return nil
}

func isPastLimit(err error) bool {
	refused, isLine := errors.AsType[*line.Error](err)
	return errors.Is(err, ErrTooSlow) ||
		isLine && (refused.Key == line.ErrManySteps || refused.Key == line.ErrManyChanges)
}

// cost is what counts towards workMax.
func (r *runner) cost() int64 { return r.player.Work() + r.player.Sent()/bytesPerWork }

// withinLimit also stops a run in the middle of a command, which may take hours of its own. goOn
// may be nil.
func (r *runner) withinLimit(goOn func(api.Time) bool) func(api.Time) bool {
	return func(now api.Time) bool {
		return !r.isOverworkedInCommand() && (goOn == nil || goOn(now))
	}
}

// isOverworkedInCommand is false while the clock runs, which has a budget of its own.
func (r *runner) isOverworkedInCommand() bool {
	if !r.Lesson.limited || len(r.Outputs) == len(r.Lesson.Blocks) {
		return false
	}
	verb, _ := line.Find(r.Lesson.Blocks[len(r.Outputs)].Verb)
	return r.cost() > workMax && verb.Group == line.OnWorld && verb.Name != ""
}
