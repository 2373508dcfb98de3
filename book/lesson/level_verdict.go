package lesson

import (
	"errors"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"highwater/sim/line"
)

// Verdict is what a complete search has found for one design and one promise. It is zero if there
// has been none.
type Verdict struct {
	// Accident has the pauses and moves that break the promise, up to the moment that shows it.
	Accident []string
	// Attacks is how many scripts have failed to break it, if none has succeeded.
	Attacks int
}

// storedVerdict is a verdict block.
type storedVerdict struct {
	Verdict
	round, promise, rules string
	design                Design
}

func (l *Lesson) takeVerdict(b *Block, ln line.Line) error {
	design, _ := ln.Get("design")
	accident, _ := ln.Get("accident")
	verdict := Verdict{Accident: accident.Vals, Attacks: int(ln.Number("attacks", 0))}
	if len(b.Says) > 0 || (len(verdict.Accident) > 0) == (verdict.Attacks > 0) {
		return errors.New("a verdict has accident= or attacks=, and no text; copy it from " +
			"highwater find -lesson FILE")
	}
	l.verdicts = append(l.verdicts, storedVerdict{Verdict: verdict, round: ln.Value("round"),
		promise: ln.Value("promise"), rules: ln.Value("rules"), design: design.Vals})
	return nil
}

// shownOnly matches the arguments of a param or a round that no search reads.
var shownOnly = regexp.MustCompile(` config=\S+| (rival|price|trial)=\([^)]*\)`)

// rulesChecksum covers all that a search depends on. Texts and explanations may change after it.
func (l *Lesson) rulesChecksum() string {
	var promised []string
	for _, b := range l.Blocks {
		if words := strings.Fields(b.Text); b.Verb == "promise" && len(words) > 1 {
			promised = append(promised, words[1])
		}
	}
	if promised == nil {
		return ""
	}
	var rules []string
	for _, b := range l.Blocks {
		words := strings.Fields(shownOnly.ReplaceAllString(b.Text, ""))
		isPromised := func(word string) bool { return slices.Contains(promised, word) }
		if slices.Contains([]string{"lesson", "claim", "sandbox", "verdict", "configs"}, b.Verb) ||
			b.isEdit() || b.Verb == "outcome" && !slices.ContainsFunc(words, isPromised) {
			continue
		}
		rules = append(rules, words...)
		for _, c := range b.Says {
			if !slices.Contains(told, b.Verb) && len(c.When) > 0 {
				rules = append(rules, fmt.Sprint(c.When))
			}
		}
	}
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(rules, " "))))
}

// Verdict is the stored one. It is zero if the level's rules have changed since the search, or the
// reader has set a parameter that is no dial.
func (r *Round) Verdict(design Design, p *Promise) Verdict {
	if slices.ContainsFunc(r.others, func(s Setting) bool { return !r.lesson.renames(s) }) {
		return Verdict{}
	}
	for _, v := range slices.Backward(r.lesson.verdicts) {
		if v.round == r.variant && v.promise == p.Name && v.rules == r.lesson.rules &&
			slices.Equal(v.design, design) {
			return v.Verdict
		}
	}
	return Verdict{}
}

// Holds reports whether complete searches have broken none of the promises in a design.
func (r *Round) Holds(design Design) bool {
	return !slices.ContainsFunc(r.Promises,
		func(p Promise) bool { return r.Verdict(design, &p).Attacks == 0 })
}

// VerdictLine is the block that stores a verdict on the run's design.
func (r *Round) VerdictLine(p *Promise, v Verdict) string {
	result := fmt.Sprintf("attacks=%d", v.Attacks)
	if v.Accident != nil {
		result = "accident=(" + strings.Join(v.Accident, ", ") + ")"
	}
	return fmt.Sprintf("verdict %s %s design=(%s) %s rules=%s", r.variant, p.Name,
		strings.Join(r.Design, ", "), result, r.lesson.rules)
}
