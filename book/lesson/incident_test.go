package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const scenarioWithIncidents = `lesson id=live screen=cluster clock=running
en: Live

param size is=2
en: Brokers

variant small
en: Small

variant large size=3
en: Large

variant hard challenge
en: Hard

section variants=(large, hard)
en: Replication

cluster brokers=$size
sandbox at=free
en: Go.

incident one do=(kill b1)
en: Kill one of $size

incident two do=(split brokers=(b1, b2), wait 10s) if=(size=3)
en: Split

task lose until=(total.lost>0)
en: Lose it.
`

func TestIncidentsAndSections(t *testing.T) {
	l, err := Load("f", []byte(scenarioWithIncidents))
	require.NoError(t, err)
	assert.Equal(t, []string{"large", "hard"}, l.Sections[0].Variants)
	incidents := func(variant string) []Incident {
		r, err := l.Play(variant, nil)
		require.NoError(t, err)
		return r.Stops[0].Incidents
	}
	assert.Len(t, incidents("small"), 1)
	assert.Empty(t, incidents("hard"))
	large := incidents("large")
	assert.Equal(t, "Kill one of 3", large[0].Title.EN)
	assert.Equal(t, []string{"split brokers=(b1, b2)", "wait 10s"}, large[1].Commands)
}

func TestMistakesInIncidentsAndSections(t *testing.T) {
	const three = "incident a do=(kill b1)\nen: A\n\nincident b do=(kill b1)\nen: B\n\n" +
		"incident c do=(kill b1)\nen: C\n\n"
	for _, c := range [][3]string{
		{" clock=running", "", "f:16: a section needs clock=running"},
		{" clock=running", "", "f:23: an incident needs clock=running"},
		{"(large, hard)", "(larg)", `f:16: variants=: no variant "larg" is declared above; did`},
		{"(large, hard)", "(hard, hard)", `f:16: variants=: "hard" is listed twice`},
		{"sandbox at=free\nen: Go.\n\n", "", "an incident must follow a sandbox stop"},
		{" do=(kill b1)", "", "f:23: an incident needs 1 to 12 commands"},
		{"(kill b1)", "(" + strings.Repeat("wait 1s, ", 12) + "kill b1)", "1 to 12 commands"},
		{"(kill b1)", "()", `f:23: do=: in ""`},
		{"(kill b1)", "(kil b1)", `f:23: do=: in "kil b1"`},
		{"(kill b1)", "(incident one)", `f:23: do=: in "incident one"`},
		{"incident two", "incident one", `f:26: duplicate incident "one"`},
		{"if=(size=3)", "if=(big=3)", `f:26: if=: the lesson has no param "big"`},
		{"task lose", three + "task lose", "too many incidents: at most 3"},
	} {
		require.Contains(t, scenarioWithIncidents, c[0])
		_, err := playText(strings.Replace(scenarioWithIncidents, c[0], c[1], 1))
		assert.ErrorContains(t, err, c[2], "%q instead of %q", c[1], c[0])
	}
}
