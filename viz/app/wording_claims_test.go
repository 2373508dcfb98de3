package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestACoordinatedTombstoneExpiresAndThenWaits(t *testing.T) {
	const scene = "lesson=deleted-comes-back&scene=key-returns&at=back&variant="
	for _, width := range []float32{phoneFigure, wideFigure} {
		assert.Regexp(t, `(?s)24.h.*then.waits`,
			figureText(bareScene(t, scene+"coordinated"), width))
		assert.NotContains(t, figureText(bareScene(t, scene+"kafka"), width), "waits")
	}
}

func TestOnlyAReadersHistoryIsCalledSo(t *testing.T) {
	s := open(t, Options{Lang: "ru"})
	require.NoError(t, s.OpenLink("#lesson=lines"))
	do(t, s, "lang en")
	example := s.Status().History
	assert.Contains(t, example.Credit, "an example")
	require.NoError(t, s.OpenLesson(Source{Name: "own", Text: example.Text + "\n# Mine\n"}))
	assert.Contains(t, s.Status().History.Credit, "not part of the Highwater book")
}
