package lesson

import (
	"fmt"
	"regexp"
	"slices"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// eachChoice plays every variant, alone and with each value that a parameter offers.
func eachChoice(t *testing.T, l *Lesson, check func(r *Run, choice string)) {
	own := [][]Setting{nil}
	for _, p := range l.Params {
		for _, value := range p.Values {
			own = append(own, []Setting{{p.Name, value}})
		}
	}
	played := map[string]bool{}
	for _, set := range own {
		for _, variant := range variants(l) {
			all, err := l.Settings(variant, set)
			require.NoError(t, err)
			key := ""
			for _, p := range l.Params {
				value, _ := l.value(p.Name, all)
				key += " " + p.Name + "=" + value
			}
			if !played[key] {
				played[key] = true
				r, err := l.Play(variant, set)
				require.NoError(t, err, key)
				check(r, "with"+key)
			}
		}
	}
}

// eachLesson runs a subtest for every lesson that tells a story.
func eachLesson(t *testing.T, test func(*testing.T, *Lesson)) {
	for _, file := range lessonFiles(t) {
		if l := parseFile(t, file); !l.ClockRuns {
			t.Run(l.ID, func(t *testing.T) { test(t, l) })
		}
	}
}

var nothingHappens = regexp.MustCompile(
	`(?i)^(nothing|none|no one|nobody|never|ничего|ничто|никто|никак|никогда|нисколько|ни одн)`)

// guess compares how often a way of guessing is right with how often chance would be.
type guess struct {
	right, chance float64
	lessons       []string
}

// add counts a question in which the guesser picks one of the answers that match.
func (g *guess) add(lesson string, answers []Answer, match func(i int) bool) {
	var picked, right float64
	for i, a := range answers {
		if match(i) {
			picked++
			if a.Right {
				right, g.lessons = 1, append(g.lessons, lesson)
			}
		}
	}
	if picked > 0 {
		g.right, g.chance = g.right+right/picked, g.chance+1/float64(len(answers))
	}
}

// TestGuessingIsNoBetterThanChance looks at the default variants. With -v and a filter, it prints
// the ways of guessing that succeed in those lessons.
func TestGuessingIsNoBetterThanChance(t *testing.T) {
	const positionSlack = 1.25 // the positions share all right answers, so one is above average
	guesses, lessons := map[string]*guess{}, 0
	eachLesson(t, func(t *testing.T, l *Lesson) {
		_, stops, err := l.Run("")
		require.NoError(t, err)
		lessons++
		for _, stop := range stops {
			if stop.Ask == nil {
				continue
			}
			answers := stop.Ask.Answers
			try := func(name string, match func(int) bool) {
				if guesses[name] == nil {
					guesses[name] = &guess{}
				}
				guesses[name].add(l.ID, answers, match)
				if slices.Contains(guesses[name].lessons,
					l.ID) {
					t.Log("right:", name)
				}
			}
			for _, lang := range []string{"ru", "en"} {
				var lengths []int
				for _, a := range answers {
					lengths = append(lengths, utf8.RuneCountInString(a.Say.In(lang)))
				}
				try("longest, "+lang, func(i int) bool { return lengths[i] == slices.Max(lengths) })
				try("nothing, "+lang,
					func(i int) bool { return nothingHappens.MatchString(answers[i].Say.In(lang)) })
			}
			for n := range answers {
				try(fmt.Sprint("position ", n+1), func(i int) bool { return i == n })
			}
		}
	})
	if lessons < len(lessonFiles(t))/2 { // a filter has left too few for statistics
		return
	}
	for name, g := range guesses {
		limit := g.chance + 1e-9
		if name[0] == 'p' {
			limit = g.chance*positionSlack + 1
		}
		assert.LessOrEqual(t, g.right, limit, "%s is right in %v", name, g.lessons)
	}
}

// cast gives the usual names their roles. Any other name has that of its first lesson.
var cast = map[string][]string{
	"topic":    {"orders", "accounts", "events", "prices"},
	"producer": {"app", "shop", "checkout", "bank"},
	"consumer": {"billing", "mail", "report", "search"},
}

func TestEachNameHasOneRole(t *testing.T) {
	type use struct{ role, where string }
	first := map[string]use{}
	for role, names := range cast {
		for _, name := range names {
			first[name] = use{role, "the cast"}
		}
	}
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		roles := rolesIn(t, l)
		for _, r := range roles {
			if _, known := first[r.Name]; !known {
				first[r.Name] = use{r.Value, l.ID}
			}
		}
		t.Run(l.ID, func(t *testing.T) {
			for _, r := range roles {
				if u := first[r.Name]; u.role != r.Value {
					t.Errorf("%s is a %s here, and a %s in %s", r.Name, r.Value, u.role, u.where)
				}
			}
		})
	}
}

var introduces = regexp.MustCompile(`^(topic|producer|consumer?) (\S+)(?:.* group=(\S+))?`)

// rolesIn lists the names that the default variant introduces. A group counts as a consumer.
func rolesIn(t *testing.T, l *Lesson) (roles []Setting) {
	set, err := l.Settings("", nil)
	require.NoError(t, err)
	for _, b := range l.Blocks {
		if !b.given(l.assuming(set, true)) {
			continue
		}
		text, err := l.fill(b.Text, set)
		require.NoError(t, err)
		m := introduces.FindStringSubmatch(text)
		if m == nil {
			continue
		}
		if m[1] == "consume" {
			m[1] = "consumer"
		}
		for _, name := range m[2:] {
			if role := (Setting{name, m[1]}); name != "" && !slices.Contains(roles, role) {
				roles = append(roles, role)
			}
		}
	}
	return roles
}
