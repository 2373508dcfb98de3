package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// outcomeLengthMax is how many characters an outcome may have at its stop. It is drawn large.
const outcomeLengthMax = 40

// outcome is what the outcome blocks of one name declare.
type outcome struct {
	name  string
	since int // the step after which events count
	cases []outcomeCase
}

// outcomeCase is one block. Its texts have their facts not yet filled in.
type outcomeCase struct {
	given      []string
	conditions []taskCondition // bound at a stop
	tone       subject.Tone
	text, note Say
	owner      string
	// because and cause explain a case of a machine's account.
	because Say
	cause   string
	// namedHarm is the kind of damage that its sentence names, or empty.
	namedHarm string
	// saves is the row of the card whose harm the case tells of avoiding.
	saves string
	// breaks is the promise whose accident it explains, and scene the one that teaches that.
	breaks, scene string
}

// OutcomeAt returns the stop's outcome in w, the world after a step of a timeline: the last case
// whose conditions hold there, with its facts. It is zero if there is none. Of several owners, the
// first one counts.
func (s *Stop) OutcomeAt(w *world.World, tl *trace.Timeline, step int,
	lang string) subject.Outcome {
	if all := s.OutcomesAt(w, tl, step, lang); len(all) > 0 && all[0].Text != "" {
		return all[0]
	}
	return subject.Outcome{}
}

// OutcomesAt is OutcomeAt for each owner. One for which no case holds has no text.
func (s *Stop) OutcomesAt(w *world.World, tl *trace.Timeline, step int,
	lang string) (all []subject.Outcome) {
	for _, c := range s.outcome.cases {
		if !slices.ContainsFunc(all, func(o subject.Outcome) bool { return o.Owner == c.owner }) {
			all = append(all, s.outcome.of(c.owner, w, timelinePrefix{tl, step}, lang))
		}
	}
	return all
}

// AnswerAt is OutcomeAt for the timeline of a history, all of whose events count. It returns the
// text of the case and its because text, which are empty if none holds.
func (s *Stop) AnswerAt(w *world.World, tl *trace.Timeline, step int,
	lang string) (text, because string) {
	whole, history := outcome{cases: s.outcome.cases}, timelinePrefix{tl, step}
	result, c := whole.withCase(s.Picture.Owner, w, history, lang)
	because, err := facts(w, history, c.because.In(lang), lang)
	if err != nil {
		return "", "" // an edit has removed what one of its facts is about
	}
	return result.Text, because
}

func (o *outcome) of(owner string, w *world.World, history timelinePrefix,
	lang string) subject.Outcome {
	result, _ := o.withCase(owner, w, history, lang)
	return result
}

// withCase also returns the case that holds, which is zero if none does.
func (o *outcome) withCase(owner string, w *world.World, history timelinePrefix,
	lang string) (subject.Outcome, outcomeCase) {
	for _, c := range slices.Backward(o.cases) {
		if c.owner != owner || !allHold(c.conditions, w, history, o.since) {
			continue
		}
		text, textErr := facts(w, history, c.text.In(lang), lang)
		note, noteErr := facts(w, history, c.note.In(lang), lang)
		// A text fails if the learner has removed what one of its facts is about.
		if textErr == nil && noteErr == nil {
			return subject.Outcome{Text: text, Note: note, Tone: c.tone, Owner: owner}, c
		}
	}
	return subject.Outcome{Owner: owner}, outcomeCase{}
}

// checkOutcomes requires that every outcome= names an outcome above it, and that every outcome
// depends on the simulation.
func (l *Lesson) checkOutcomes(found *problems) {
	var names []string
	firstLine, computed := map[string]int{}, map[string]bool{}
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.Verb != "outcome" && b.Verb != "say" && b.Verb != "sandbox" {
			continue
		}
		text, fillErr := l.fill(b.Text, nil)
		ln, parseErr := line.Parse(text)
		if fillErr != nil || parseErr != nil { // take has reported it
			continue
		}
		if b.Verb != "outcome" {
			found.add(b.At, l.checkStopOutcome(ln, names))
			continue
		}
		name := ln.Value("name")
		if !slices.Contains(names, name) {
			names = append(names, name)
			firstLine[name] = b.At
		}
		given, conditional := ln.Get("given")
		computed[name] = computed[name] || conditional || slices.ContainsFunc(b.Says, quotesFact)
		_, err := parseConditions(given.Vals)
		if cause := ln.Value("cause"); cause != "" && err == nil {
			_, err = parseCondition(eventName + " " + cause)
		}
		found.add(b.At, err)
	}
	for _, name := range names {
		if !computed[name] {
			found.add(firstLine[name], fmt.Errorf("outcome %s does not depend on the simulation: "+
				"add given=, or a fact such as {total.lost} to its text", name))
		}
	}
}

func quotesFact(c CaseSay) bool {
	return strings.Contains(mention.ReplaceAllString(c.Say.RU+c.Say.EN, ""), "{")
}

func (l *Lesson) checkStopOutcome(ln line.Line, declared []string) error {
	name, slider := ln.Value("outcome"), ln.Value("slider")
	if name != "" && !slices.Contains(declared, name) {
		return fmt.Errorf("outcome=: no outcome %.40q is declared above%s", name,
			hint(line.Nearest(name, declared)))
	}
	if slider == "" {
		return nil
	}
	err := l.checkValues("slider", slider)
	if err == nil && name == "" {
		return errors.New("slider= needs outcome=, which colours its track")
	}
	return err
}

// sliderValuesMax bounds the runs that a slider's track needs.
const sliderValuesMax = 16

// checkValues requires that the reader can step through the parameter that an argument names.
func (l *Lesson) checkValues(argument, name string) error {
	p := l.param(name)
	switch {
	case p == nil:
		return fmt.Errorf("%s=: the lesson has no param %.40q", argument, name)
	case len(p.Values) < 2 || len(p.Values) > sliderValuesMax:
		return fmt.Errorf("%s=: param %s needs 2 to %d values=", argument, name, sliderValuesMax)
	case !slices.Contains(p.Values, p.Default):
		return fmt.Errorf("%s=: the values= of param %s must include its default", argument, name)
	}
	return nil
}

// declareOutcome adds the case of an outcome block.
func (r *runner) declareOutcome(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil || !r.now().all(shownIf) {
		return err
	}
	name, texts := ln.Value("name"), b.say(r.now())
	given, _ := ln.Get("given")
	text, textErr := r.withParams(texts.Say)
	note, noteErr := r.withParams(texts.Note)
	because, becauseErr := r.withParams(texts.Because)
	o, known := r.outcomes[name]
	if !known {
		o = outcome{name: name, since: r.player.Len()}
	}
	o.cases = append(o.cases, outcomeCase{given: given.Vals, text: text, note: note,
		tone: subject.Tone(ln.Value("tone")), owner: ln.Value("owner"), because: because,
		namedHarm: ln.Value("harm"),
		cause:     ln.Value("cause"), saves: ln.Value("saves"), breaks: ln.Value("breaks"),
		scene: ln.Value("see")})
	r.outcomes[name] = o
	return cmp.Or(textErr, noteErr, becauseErr)
}

// bindOutcome gives a stop the outcome that its line names, resolved against its world.
func (r *runner) bindOutcome(s *Stop, ln line.Line, w *world.World) error {
	s.tone = noOutcome
	if ln.Verb == "ask" { // its outcome= names a stop
		return nil
	}
	s.Outcome, s.Slider = ln.Value("outcome"), ln.Value("slider")
	s.outcome = r.outcomes[s.Outcome]
	s.outcome.cases = slices.Clone(s.outcome.cases)
	history := timelinePrefix{r.player.Timeline(), s.Step}
	for i := range s.outcome.cases {
		c := &s.outcome.cases[i]
		c.owner = cmp.Or(c.owner, s.Picture.Owner)
		err := cmp.Or(c.bind(w, history, outcomeLengthMax), r.checkOwner(c.owner, w))
		if err != nil {
			return fmt.Errorf("outcome %s: %w", s.Outcome, err)
		}
	}
	for _, c := range slices.Backward(s.outcome.cases) {
		counts := c.owner == s.outcome.cases[0].owner
		if counts && allHold(c.conditions, w, history, s.outcome.since) {
			s.tone = cmp.Or(string(c.tone), plainTone)
			break
		}
	}
	return nil
}

func (c *outcomeCase) bind(w *world.World, history timelinePrefix, lengthMax int) (err error) {
	c.conditions, err = parseConditions(c.given)
	if err != nil {
		return err
	}
	if err := bindAll(c.conditions, w, history); err != nil {
		return err
	}
	countAllViolations(c.conditions)
	text, textErr := withFacts(w, history, c.text)
	note, noteErr := withFacts(w, history, c.note)
	if n := max(len([]rune(text.RU)), len([]rune(text.EN))); n > lengthMax {
		return fmt.Errorf("its text has %d characters; the limit is %d", n, lengthMax)
	}
	return cmp.Or(textErr, noteErr, checkNoteLength(note))
}

// countAllViolations makes "broken" count the lesson's own violations, which a task leaves out.
func countAllViolations(conditions []taskCondition) {
	for i := range conditions {
		conditions[i].inherited = nil
		countAllViolations(conditions[i].alternatives)
	}
}
