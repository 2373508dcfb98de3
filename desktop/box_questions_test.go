package desktop

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// offered returns the titles of the search's results, and of the causes that answer a complaint.
func (a *App) offered(question string) (results, causes []string) {
	a.showStart()
	a.catalog.query.set(question)
	a.search(question)
	a.readQuery()
	for _, place := range a.catalog.results {
		results = append(results, a.resultCard(place).title)
	}
	if s := a.boxView().Suggestions; s != nil {
		for _, group := range s.Groups {
			for _, cause := range group.Choices {
				causes = append(causes, cause.Title)
			}
		}
	}
	return results, causes
}

func TestTheBoxAnswersOnlyAQuestionOnItsSubject(t *testing.T) {
	const shown = 3
	data, err := os.ReadFile("testdata/questions.txt")
	require.NoError(t, err)
	u := launch(t, Options{Lang: "en"})
	for line := range strings.Lines(string(data)) {
		want, question, isRow := strings.Cut(strings.TrimSpace(line), " | ")
		if !isRow {
			continue
		}
		results, causes := u.offered(question)
		if want == "-" {
			assert.Empty(t, append(results, causes...), question)
		} else {
			first := results[:min(len(results), shown)]
			assert.Regexp(t, "(?i)"+want, strings.Join(first, "; "), question)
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
	const answeredMax, refusedMax = 21, 4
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
