package picture

import (
	"bytes"
	"errors"
	"image/gif"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/app"
)

func TestGIFHoldsEachCaptionAndSkipsQuestions(t *testing.T) {
	text := "lesson id=x screen=stage\nen: X\n\ncluster\nsay at=a\nen: " +
		strings.Repeat("word ", 36) +
		"\n\nask at=q\nen: Q\n* en: Yes\n- en: No\n\ntopic t\nsay at=b\nen: Short\n\nsay at=c\nen: C"
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: "x", Text: text}},
		Texts: assets.Texts, Chrome: app.Plate})
	require.NoError(t, err)
	require.NoError(t, s.Do("seek stop=b"))
	o := Options{Format: "gif", Width: 400, Height: 300, Scale: 1, From: "a", Narrated: true}
	var out bytes.Buffer
	require.NoError(t, Write(&out, s, o))
	image, err := gif.DecodeAll(&out)
	require.NoError(t, err)
	last := len(image.Delay) - 1
	require.GreaterOrEqual(t, image.Delay[0], 1000, "36 words take ten seconds")
	require.InDelta(t, 200, image.Delay[last], 100)
	for _, delay := range image.Delay[1:last] {
		require.Less(t, delay, 200)
	}

	o.From = "c"
	require.ErrorContains(t, Write(&out, s, o), "the stops up to its end are a, q, b")
	cancelled := errors.New("cancelled")
	o.From, o.Progress = "", func(int, int) error { return cancelled }
	require.ErrorIs(t, Write(&out, s, o), cancelled)
}
