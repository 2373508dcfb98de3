package picture

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
	"highwater/viz/draw"
)

func TestASavedIncidentHasItsOutcomeAndNoButtons(t *testing.T) {
	s := plate(t, "sandbox")
	require.NoError(t, s.Do("kill b1"))
	frame := s.Frame(1200, 675)
	headline, _, _ := strings.Cut(s.Status().Incident.Outcome.Headline, " ")
	assert.Contains(t, frame.String(), headline)
	assert.NotContains(t, frame.String(), "Why?")
	assertNoButtons(t, frame, "an incident")
}

func plate(t *testing.T, name string) *app.Session {
	text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
	require.NoError(t, err)
	s, err := app.New(app.Options{Texts: assets.Texts, Chrome: app.Plate,
		Lessons: []app.Source{{Name: name + ".lesson", Text: string(text)}}})
	require.NoError(t, err)
	return s
}

func assertNoButtons(t *testing.T, frame *draw.Frame, where string) {
	for _, hit := range frame.Hits {
		verb, _, _ := strings.Cut(hit.Line, " ")
		assert.Contains(t, []string{"", "select", "answer"}, verb, where)
	}
}

func TestSavedPicturesHaveNoButtons(t *testing.T) {
	for _, name := range []string{"segments", "sandbox", "consumer-groups"} {
		s := plate(t, name)
		for _, stop := range s.Status().Stops {
			require.NoError(t, s.Do("seek stop="+stop.ID))
			assertNoButtons(t, s.Frame(1200, 675), name+"/"+stop.ID)
		}
	}
}
