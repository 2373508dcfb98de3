package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

// saidOnTheWay lists what a figure says while it moves to a stop.
func saidOnTheWay(t *testing.T, s *Session, stop string, width float32) []string {
	return changesOnTheWay(t, s, stop, func() string { return writtenIn(figureFrame(s, width)) })
}

func TestAMirroredCommitGetsItsTieWhenItIsCopied(t *testing.T) {
	s := bareScene(t, "lesson=pause-resume&variant=stop&scene=overtaken")
	for _, width := range []float32{phoneFigure, wideFigure} {
		texts := saidOnTheWay(t, s, "clamped", width)
		assert.Contains(t, texts[len(texts)-1], "copied: 4 → 2")
		assert.NotContains(t, strings.Join(texts, "|"), "4 → 1")
	}
}

func TestATranslatedCommitHasOneLabel(t *testing.T) {
	s := bareScene(t, "lesson=offsets-mm2&scene=rounding")
	for _, text := range saidOnTheWay(t, s, "repeats", wideFigure) {
		assert.Contains(t, text, "commit: offset 56")
		assert.NotContains(t, text, "billing's bookmark")
	}
}

func TestThreeSitesLeaveRoomForTheControlsInALowWindow(t *testing.T) {
	const window, lineAndControls = 650, 90
	const scale = 666.0 / wideFigure // of a figure in a chapter, in such a window
	s := bareScene(t, "lesson=wrong-address&scene=impostor")
	assert.LessOrEqual(t, scale*s.FigureHeight(wideFigure), float32(window-lineAndControls))
}

func TestTheReplicaThatLacksAnOrderIsShownBeforeItLeads(t *testing.T) {
	s := bareScene(t, "lesson=unclean-source&variant=mirrormaker&scene=unnoticed")
	do(t, s, "seek stop=relayed")
	text := writtenIn(figureFrame(s, wideFigure))
	assert.Equal(t, 3, strings.Count(text, "#1"))
	assert.Equal(t, 2, strings.Count(text, "#2"))
	do(t, s, "seek stop=shortened")
	assert.Contains(t, writtenIn(figureFrame(s, wideFigure)), "A's leader lacks this one")
}

func TestAMirrorCountsDownInWholeSeconds(t *testing.T) {
	s := bareScene(t, "lesson=when-it-fails&scene=patience&set.outage=45m")
	text := strings.Join(saidOnTheWay(t, s, "verdict", wideFigure), "|")
	assert.Contains(t, text, "retrying in")
	assert.NotRegexp(t, `retrying in (\d+ min )?\d+\.\d`, text)
}

func TestOnlyAStopWithSeveralMovesForks(t *testing.T) {
	var forks []string
	for _, stop := range bareScene(t, "lesson=failover&scene=blackout").FigureReport().Stops {
		if stop.Forks {
			forks = append(forks, stop.ID)
		}
	}
	assert.Equal(t, []string{"stranded"}, forks)
}

func TestAStillOfAPausedMirrorKeepsItsThread(t *testing.T) {
	s := bareScene(t, "lesson=first-mirror&at=unfetched")
	text := writtenIn(figureFrame(s, wideFigure))
	assert.Contains(t, text, "Thread: switched off")
	assert.Contains(t, text, "Cluster A")
}

func TestALossIsSaidAndSeenInTheSiteThatSuffersIt(t *testing.T) {
	const homecoming = "failback&scene=homecoming"
	for _, c := range []struct {
		link, stop, site string
		texts            []string
	}{
		{link: homecoming, stop: "matched", site: "A",
			texts: []string{"A loses 2 orders", "2 deleted:", "#4", "#5", "stayed in place"}},
		{link: homecoming + "&set.way=a-to-b", stop: "matched", site: "B",
			texts: []string{"B loses its orders", "2 deleted:", "#6", "#7"}},
		{link: "failover&scene=blackout", stop: "stranded", site: "A",
			texts: []string{"2 orders stranded in A", "#4", "#5"}},
		{link: "pause-resume&variant=stop&scene=pause", stop: "again", site: "B",
			texts: []string{"1 deleted:", "#100"}},
	} {
		s := bareScene(t, "lesson="+c.link)
		do(t, s, "seek stop="+c.stop)
		for _, width := range []float32{phoneFigure, wideFigure} {
			assert.Subset(t, textsBySite(figureFrame(s, width))[c.site], c.texts, c.link)
		}
	}
}

func TestAMirrorStartedTheWrongWaySaysItsLossInItsDestination(t *testing.T) {
	s := mirrorLessonAt(t, "failback", "free")
	do(t, s, "mirror b-to-a start from=2 on=1 topics=(orders)", "wait 5s", "end")
	assert.Contains(t, textsBySite(s.Frame(900, 700))["A"], "The new order is lost")
}

// textsBySite divides the texts of a picture at the name of cluster B.
func textsBySite(f *draw.Frame) map[string][]string {
	roof := slices.IndexFunc(f.Ops, func(op draw.Op) bool {
		return plainSpaces(op.Text) == "Cluster B"
	})
	texts := map[string][]string{}
	for _, op := range f.Ops {
		site := "A"
		if op.Y >= f.Ops[roof].Y {
			site = "B"
		}
		texts[site] = append(texts[site], plainSpaces(op.Text))
	}
	return texts
}

func TestTheTiesOfOffsetsLeaveRoomForTheControlsOnAPhone(t *testing.T) {
	const screen, heading, lineAndControls = 844, 38, 103
	s := bareScene(t, "lesson=offsets-mm2&scene=rounding")
	for _, lang := range []string{"en", "ru"} {
		do(t, s, "lang "+lang)
		assert.LessOrEqual(t, s.FigureHeight(phoneFigure), float32(screen-heading-lineAndControls),
			lang)
	}
}
