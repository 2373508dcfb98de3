package desktop

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/symptom"
)

// offered returns the titles of the search's results, and of the list that answers a complaint.
func (a *App) offered(question string) (typed, entered []string) {
	a.showStart()
	a.catalog.query.set(question)
	a.search(question)
	a.readQuery()
	for _, place := range a.catalog.results {
		typed = append(typed, a.resultCard(place).title)
	}
	if a.boxView().Suggestions == nil {
		return typed, typed
	}
	for _, entry := range a.boxView().Suggestions.Ranked {
		if entry.Section == 0 {
			entered = append(entered, entry.Title+" "+entry.Detail)
		} else if entry.Section <= len(a.own.sections) {
			entered = append(entered, a.resultCard(a.own.sections[entry.Section-1]).title)
		}
	}
	return typed, entered
}

func TestTheBoxOffersOnlyWhatAQuestionLeavesOpen(t *testing.T) {
	data, err := os.ReadFile("testdata/questions.txt")
	require.NoError(t, err)
	u := launch(t, Options{Lang: "en"})
	for line := range strings.Lines(string(data)) {
		want, question, isRow := strings.Cut(strings.TrimSpace(line), " | ")
		if !isRow {
			continue
		}
		typed, entered := u.offered(question)
		for _, titles := range [][]string{typed, entered} {
			first := titles[:min(len(titles), symptom.SuggestedMax)]
			switch pattern, isRuledOut := strings.CutPrefix(want, "!"); {
			case want == "-":
				assert.Empty(t, titles, question)
			case isRuledOut:
				assert.NotEmpty(t, titles, question)
				assert.NotRegexp(t, "(?i)"+pattern, strings.Join(titles, "; "), question)
			default:
				assert.Regexp(t, "(?i)"+pattern, strings.Join(first, "; "), question)
			}
		}
	}
}

func TestAQuestionOnAnotherSubjectIsToldSo(t *testing.T) {
	for _, question := range []string{"How do I set up TLS certificates between brokers?",
		"My SASL login fails and the client cannot connect"} {
		u := launch(t, Options{Lang: "en"})
		u.enter(question)
		assert.Equal(t, startScreen, u.screen, question)
		assert.Contains(t, u.text(), "does not cover", question)
	}
}

// The limits are the figures of docs/reference/measurements.md.
func TestTheSearchSeldomMisjudgesASubject(t *testing.T) {
	const answeredMax, refusedMax = 24, 4
	data, err := os.ReadFile("testdata/subjects.txt")
	require.NoError(t, err)
	var answered, refused []string
	for line := range strings.Lines(string(data)) {
		label, question, _ := strings.Cut(strings.TrimSpace(line), " | ")
		found, _ := builtinIndex().Search(question)
		switch {
		case label == "-" && len(found) > 0:
			answered = append(answered, question)
		case label == "+" && len(found) == 0:
			refused = append(refused, question)
		}
	}
	t.Logf("unrelated but answered: %d; covered but refused: %d", len(answered), len(refused))
	assert.LessOrEqual(t, len(answered), answeredMax, answered)
	assert.LessOrEqual(t, len(refused), refusedMax, refused)
}
