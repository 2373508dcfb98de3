package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/sim/line"
)

// Named reports whether name is the stop's id or one of its aliases.
func (s *Stop) Named(name string) bool { return s.ID == name || slices.Contains(s.Aliases, name) }

func (b *Block) isStop() bool { return b.Verb == "say" || b.Verb == "ask" || b.Verb == "sandbox" }

// stopNames returns the id that a stop line declares, followed by its aliases.
func stopNames(ln line.Line) []string {
	aliases, _ := ln.Get("was")
	return append([]string{ln.Value("at")}, aliases.Vals...)
}

// stopConditions returns the conditions under which a stop is shown.
func stopConditions(ln line.Line) ([]Condition, error) {
	list, _ := ln.Get("if")
	return conditions(list.Vals)
}

// checkStops validates the names, conditions and optional texts of all stops.
func (l *Lesson) checkStops(found *problems) {
	seen := map[string]bool{}
	for i := range l.Blocks {
		b := &l.Blocks[i]
		err := b.checkStopTexts()
		if err == nil && b.isStop() {
			err = cmp.Or(l.checkStop(b, seen), l.checkPicture(b), l.checkCure(b),
				l.checkOutcome(i))
		}
		found.add(b.At, err)
	}
	l.checkTasks(found)
	l.checkOutcomes(found)
	l.checkScenes(found)
}

func (l *Lesson) checkStop(b *Block, seen map[string]bool) error {
	ln, err := line.Parse(b.Text)
	if err != nil {
		return err
	}
	for _, name := range stopNames(ln) {
		// An alias becomes a file name and part of a URL, so it follows the rules for at=.
		if alone, err := line.Parse("say at=" + name); err != nil || alone.Value("at") != name {
			return fmt.Errorf("was=%.40q is not a valid stop name", name)
		}
		if seen[name] {
			return fmt.Errorf("duplicate stop %q", name)
		}
		seen[name] = true
	}
	return l.checkShownIf(b, ln)
}

func (l *Lesson) checkShownIf(b *Block, ln line.Line) error {
	list, err := stopConditions(ln)
	return cmp.Or(l.checkIf(b, list), err)
}

func (l *Lesson) checkIf(b *Block, list []Condition) error {
	for _, c := range list {
		if err := l.checkCondition(b, c); errors.Is(err, errNoParam) {
			return fmt.Errorf("if=: the lesson has no param %.40q", c.Name)
		} else if err != nil {
			return fmt.Errorf("if=: %w", err)
		}
	}
	return nil
}

func (b *Block) checkStopTexts() error {
	for _, c := range b.Says {
		switch {
		case c.Watch != (Say{}) && !b.isStop():
			return errors.New("a watch text belongs to say, ask or sandbox")
		case c.Note != (Say{}) && !b.takesNote():
			return errors.New("a note belongs to say, ask, sandbox, outcome, scene, round, " +
				"promise, whatif, tell or fold")
		case c.Why != (Say{}) && b.Verb != "say":
			return errors.New("a why text belongs to say")
		case c.Why != (Say{}) && c.Because == (Say{}):
			return errors.New("a why text needs its answer in a because ru: or because en: line")
		}
	}
	return nil
}

func (b *Block) takesNote() bool {
	switch b.Verb {
	case "outcome", "scene", "promise", "round", whatIfVerb:
		return true
	}
	return b.isStop() || b.isEdit()
}

// skipStop handles a stop whose conditions do not hold. Its names stay valid in links: they lead to
// the previous stop, or to the first one if there is none yet.
func (r *runner) skipStop(ln line.Line) {
	aliases := &r.skipped
	if n := len(r.Stops); n > 0 {
		aliases = &r.Stops[n-1].Aliases
	}
	*aliases = append(*aliases, stopNames(ln)...)
}
