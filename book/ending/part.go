package ending

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
)

// Part is the rounds of a level that have the same dials. It is not safe for concurrent use.
type Part struct {
	Lesson *lesson.Lesson

	rounds []round
	// causes has the names of the accidents that have been played, by language and address.
	causes map[string]string
}

type round struct {
	*lesson.Round
	variant lesson.Variant
	number  int
}

// Parts lists those of the levels among some lessons.
func Parts(lessons []*lesson.Lesson) (parts []*Part, err error) {
	for _, l := range lessons {
		if !l.IsLevel() {
			continue
		}
		for i, variant := range l.Variants {
			run, err := l.Play(variant.ID, nil)
			if err != nil {
				return nil, err
			}
			at := slices.IndexFunc(parts,
				func(p *Part) bool { return slices.Equal(p.dials(), run.Round().Dials) })
			if at < 0 {
				at = len(parts)
				parts = append(parts, &Part{Lesson: l, causes: map[string]string{}})
			}
			parts[at].rounds = append(parts[at].rounds,
				round{Round: run.Round(), variant: variant, number: i + 1})
		}
	}
	return parts, nil
}

func (p *Part) dials() []*lesson.Param { return p.rounds[0].Dials }

// Designs leaves out those that Kafka refuses, which have no verdict.
func (p *Part) Designs() []lesson.Design {
	first := p.rounds[0]
	return slices.DeleteFunc(first.Designs(), func(design lesson.Design) bool {
		verdict := first.Verdict(design, &first.Promises[0])
		return verdict.Attacks == 0 && verdict.Accident == nil
	})
}

// heldIn is the index of the last round in which a design holds, or -1.
func (p *Part) heldIn(design lesson.Design) int {
	for i, r := range slices.Backward(p.rounds) {
		if r.Holds(design) {
			return i
		}
	}
	return -1
}

// Example is for a reader who has not played: a design that holds, if possible in Apache Kafka.
func (p *Part) Example() lesson.Design {
	winners := slices.DeleteFunc(p.Designs(), func(d lesson.Design) bool { return p.heldIn(d) < 0 })
	inKafka := slices.DeleteFunc(slices.Clone(winners), p.isLacked)
	for _, designs := range [][]lesson.Design{inKafka, winners} {
		if len(designs) > 0 {
			return designs[len(designs)/2] // the outer ones have the least margin
		}
	}
	return p.rounds[0].Design
}

// A try is LESSON~ROUND~VALUE~…, and a list of them is written as in a level's link.
const wordSeparator, itemSeparator = "~", "_"

// triesOf names a design in each round.
func (p *Part) triesOf(design lesson.Design) (tries []string) {
	for _, r := range p.rounds {
		words := append([]string{p.Lesson.ID, r.variant.ID}, design...)
		tries = append(tries, strings.Join(words, wordSeparator))
	}
	return tries
}

// winsOf are those of its tries that hold.
func (p *Part) winsOf(design lesson.Design) (wins []string) {
	for i, try := range p.triesOf(design) {
		if p.rounds[i].Holds(design) {
			wins = append(wins, try)
		}
	}
	return wins
}

// Tries reads the key tries= of a level's link.
func Tries(level, value string) (tries []string) {
	for item := range strings.SplitSeq(value, itemSeparator) {
		tries = append(tries, level+wordSeparator+item)
	}
	return tries
}

// Choose returns the last try that holds, or else the last, or nil. So does web/js/ending.js.
func (p *Part) Choose(tries []string) (chosen lesson.Design) {
	designs, hasWon := p.Designs(), false
	for _, try := range tries {
		at := slices.IndexFunc(designs,
			func(d lesson.Design) bool { return slices.Contains(p.triesOf(d), try) })
		if at < 0 {
			continue
		}
		if wins := slices.Contains(p.winsOf(designs[at]), try); wins || !hasWon {
			chosen, hasWon = designs[at], wins
		}
	}
	return chosen
}

const shareKey = "shop"

// Share returns the keys of the chapter's address that shows some designs.
func Share(summaries []Summary) link.Link {
	var tries []string
	for _, s := range summaries {
		tries = append(tries, s.Tries[0])
	}
	return link.Link{}.With(shareKey, strings.Join(tries, itemSeparator))
}

// SharedTries reads such an address. It returns nil for any other.
func SharedTries(l link.Link) []string {
	if !l.Has(shareKey) {
		return nil
	}
	return strings.Split(l.Get(shareKey), itemSeparator)
}
