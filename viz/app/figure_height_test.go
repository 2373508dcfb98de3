package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFigureIsMeasuredOnceForEachWidthAndLanguage(t *testing.T) {
	const link = "#ui=bare&lesson=segments&scene=full-file"
	first := open(t, Options{})
	require.NoError(t, first.OpenLink(link))
	first.FigureReport()
	assert.Empty(t, first.layouts.fits, "nobody has asked for its height")

	for _, s := range []*Session{first, open(t, Options{SharesWith: first})} {
		for _, look := range []string{"&lang=en", "&lang=ru", "&lang=en&theme=dark"} {
			require.NoError(t, s.OpenLink(link+look))
			figureFrame(s, wideFigure)
			figureFrame(s, phoneFigure)
		}
		assert.Same(t, first.layouts, s.layouts)
		assert.Len(t, s.layouts.fits, 4)
	}
}

func TestAKeptLayoutGivesThePictureOfANewOne(t *testing.T) {
	used := open(t, Options{})
	for _, keys := range []string{"transactions&theme=light", "transactions&theme=dark",
		"segments&scene=full-file&theme=dark", "segments&scene=full-file&control=none&theme=dark",
		"segments&scene=full-file&hide=outcome&theme=light"} {
		fresh := open(t, Options{})
		require.NoError(t, fresh.OpenLink("#ui=bare&lesson="+keys))
		require.NoError(t, used.OpenLink("#ui=bare&lesson="+keys))
		assert.Equal(t, figureFrame(fresh, phoneFigure).Ops, figureFrame(used, phoneFigure).Ops,
			keys)
	}
}

func TestAMachinesHeightDoesNotDependOnWhenItIsMeasured(t *testing.T) {
	for _, id := range gameNames(t) {
		early, late := openMachine(t, id), openMachine(t, id)
		playOn(t, late, "machine solve; 8s")
		const width = phoneFigure + 1 // at which neither has been drawn
		assert.Equal(t, early.FigureHeight(width), late.FigureHeight(width), id)
	}
}
