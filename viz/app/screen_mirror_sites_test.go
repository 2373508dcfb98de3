package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func mirrorLessonAt(t *testing.T, lesson, stop string) *Session {
	s := open(t, Options{Start: lesson, Chrome: Canvas, Lang: "en", Motion: "none"})
	do(t, s, "seek stop="+stop)
	return s
}

// sitesText is all that the picture writes.
func sitesText(s *Session) string { return writtenIn(s.Frame(760, 460)) }

func writtenIn(frame *draw.Frame) string {
	var texts []string
	for _, op := range frame.Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op.Text)
		}
	}
	return strings.Join(strings.Fields(strings.Join(texts, "|")), " ")
}

func buttonAt(t *testing.T, s *Session, label string) draw.Pt {
	hits := s.Frame(760, 460).Hits
	i := slices.IndexFunc(hits, func(h draw.Hit) bool { return h.Say == label })
	require.NotEqual(t, -1, i, label)
	return hits[i].Box.Mid()
}

// tapButton touches a button with a finger that slips a little.
func tapButton(t *testing.T, s *Session, label string) {
	at := buttonAt(t, s, label)
	for _, kind := range []PointerKind{PointerDown, PointerMove, PointerUp, PointerLeave} {
		s.Pointer(at.X, at.Y, kind)
	}
}

// twoSites begins a lesson about a mirror.
const twoSites = `cluster brokers=3 latency=1ms mirror.version=1
cluster brokers=3 latency=1ms mirror.version=1
`

// divergedSites leaves four records only in A, and three only in B.
const divergedSites = twoSites + `topic orders replicas=3
producer shop linger.ms=0
mirror a-to-b start from=1 on=2 topics=(orders)
produce shop orders count=2 key=k%d value=placed every=1s
wait 5s
mirror a-to-b stop topics=(orders)
wait 5s
produce shop orders count=4 first=2 key=k%d value=placed every=1s
restart shop on=2
produce shop orders count=3 first=11 key=k%d value=placed every=1s
wait 5s`

func TestAnArrowShowsWhatItDeletesBeforeItIsPressed(t *testing.T) {
	const arrow = "--start B → A"
	tap := func(s *Session) { tapButton(t, s, arrow) }
	for name, by := range map[string]struct{ aim, press func(*Session) }{
		"finger": {aim: tap, press: tap},
		"mouse": {press: tap, aim: func(s *Session) {
			at := buttonAt(t, s, arrow)
			s.Pointer(at.X, at.Y, PointerMove)
		}},
		"keyboard": {press: func(s *Session) { s.Key("Enter") }, aim: func(s *Session) {
			s.Key("ArrowUp")
			assert.Contains(t, sitesText(s), "would delete all these; 3 have no copy")
			s.Key("ArrowUp")
		}},
	} {
		s := atTheEnd(t, "mirror", divergedSites,
			"subject=(all) show=(tiles, state-graph, losses)")
		assert.NotContains(t, sitesText(s), "delete", name)
		by.aim(s)
		assert.Contains(t, sitesText(s), "would delete 4 records", name)
		assert.False(t, s.run().Forked, name)
		by.press(s)
		do(t, s, "end")
		assert.True(t, s.run().Forked, name)
		assert.Contains(t, sitesText(s), "4 deleted:|k2|k3|k4|k5", name)
	}
}

func TestAStopShowsThePriceOfTheLessonsNextCommand(t *testing.T) {
	s := mirrorLessonAt(t, "failback", "compared")
	assert.Contains(t, sitesText(s), "would delete 2 records")
	do(t, s, "set way=a-to-b", "seek stop=compared")
	assert.Contains(t, sitesText(s), "would delete all these; 2")
}

func TestClientsStandInsideTheSiteThatTheyUse(t *testing.T) {
	for stop, site := range map[string]string{"stranded": "cluster:1", "reopened": "cluster:2"} {
		s := mirrorLessonAt(t, "failover", stop)
		for _, width := range []float32{360, 900} {
			frame, boxes := s.Frame(width, 500), map[string]draw.Box{}
			for i, g := range frame.Groups {
				boxes[frame.Path(i)] = g.Box
			}
			for _, client := range []string{"/shop", "/billing"} {
				require.Contains(t, boxes, site+client)
				assert.True(t, boxes[site].Holds(boxes[site+client], 0), "%s at %s", client, stop)
			}
		}
	}
}

func TestAFailbackShowsWhatItHasKeptAndWhatItHasCopied(t *testing.T) {
	s := mirrorLessonAt(t, "failback", "matched")
	text := writtenIn(s.Frame(1440, 900)) // where every tile has room for its key
	assert.Equal(t, 2, strings.Count(text, "carol|#3|carol|#6|alice|#7"), text)
	assert.Contains(t, sitesText(s), "stayed in place|copied")
	do(t, s, "set way=a-to-b", "seek stop=matched")
	assert.NotContains(t, sitesText(s), "stayed in place")
}

func TestSelectingABrokerOpensItsSitesReplicas(t *testing.T) {
	s := mirrorLessonAt(t, "first-mirror", "peak")
	assert.NotContains(t, sitesText(s), "Broker 3")
	do(t, s, "select 2b1")
	assert.Equal(t, 1, strings.Count(sitesText(s), "Broker 3"))
}

func TestTwoClustersOpenAsSitesWithTheGridOneClickAway(t *testing.T) {
	s := operate(t, "lang en")
	require.Error(t, s.Do("view sites"))
	perform(t, s, "add mirror; wait 20s")
	assert.Contains(t, sitesText(s), "writes to A")
	tapButton(t, s, "Grid")
	assert.NotContains(t, sitesText(s), "writes to A")
	assert.True(t, s.Status().Playing)
	assert.NotContains(t, sitesText(requireLinkReopens(t, s)), "writes to A")
	tapButton(t, s, "Sites")
	perform(t, s, "restart shop on=2; 300ms")
	assert.Contains(t, sitesText(s), "shop|moving")
	perform(t, s, "1s")
	assert.Contains(t, sitesText(s), "shop|cannot write")
}

func TestASceneOfTwoSitesShowsItsCause(t *testing.T) {
	for _, c := range []struct{ lesson, setting, stop, want string }{
		{"epoch-ratchet", "bump=off", "elections", "epoch 1|epoch 2"},
		{"epoch-ratchet", "bump=on lead=11", "counters", "bumped to 11"},
		{"failover", "first=stop", "chosen", "mirror stopped here"},
		{"offsets-mm2", "sync=false", "pairs", "50 → 0|53 → 3"},
		{"failback", "way=b-to-a", "compared", "B knows that these match"},
		{"failback", "way=a-to-b", "compared", "A has no last mirror epoch"},
		{"unclean-source", "rule=follow", "elected", "first conflict: A has carol here"},
		{"offsets-mm2", "sync=false", "translated-commit", "sync is off"},
		{"offsets-mm2", "sync=true", "translated-commit", "rounded down: 56 → 4"},
		{"offsets-mm2", "sync=true", "repeats", "50 → 0|53 → 3"},
		{"offsets-mm2", "sync=true", "identical", "a new batch"},
		{"offsets-mm2", "sync=true", "identical", "the same batch"},
		{"first-mirror", "link=500", "peak", "7000 records"},
		{"unclean-source", "rule=follow", "verdict", "broker 1 deletes these"},
	} {
		s := mirrorLessonAt(t, c.lesson, c.stop)
		do(t, s, "set "+c.setting, "seek stop="+c.stop)
		assert.Contains(t, sitesText(s), c.want)
	}
}

func TestThreeNamedValuesAreButtonsWithTheirLabelsOnAPhone(t *testing.T) {
	s := builtinLesson(t, "unclean-source")
	require.NoError(t, s.OpenLink("#ui=bare&scene=divergence&control=rule&at=verdict&lang=en"))
	assert.Contains(t, writtenIn(figureFrame(s, phoneFigure)), "follows A")
	assert.Equal(t, "buttons", s.Status().Figure.Control.Handle.Form)
}

func TestASceneOfTwoSitesMarksItsPointAndNothingElse(t *testing.T) {
	for _, c := range []struct{ figure, stop, shown, hidden string }{
		{"failover&scene=blackout", "reopened", "2 only in A", "only in B"},
		{"failover&scene=blackout", "reopened", "2 read twice", "only in B"},
		{"unclean-source&scene=divergence", "elected", "A has carol here", "B has bob here"},
		{"unclean-source&scene=divergence", "elected", "A has carol here", "deletes these"},
		{"unclean-source&scene=divergence", "verdict", "deleted for good", "only in A"},
		{"first-mirror&scene=settings", "refreshed", "1 (default)", "604800000"},
		{"first-mirror&scene=in-the-broker", "opened", "New order", "standby"},
		{"first-mirror&scene=in-the-broker", "unfetched", "switched off|MirrorFetcher", "copies"},
	} {
		s := bareScene(t, "lesson="+c.figure)
		do(t, s, "seek stop="+c.stop)
		for _, width := range []float32{phoneFigure, wideFigure} {
			assert.Contains(t, figureText(s, width), c.shown, c.figure)
			assert.NotContains(t, figureText(s, width), c.hidden, c.figure)
		}
	}
}

func TestADiagramTakesLessHeightThanTheSitesThatItReplaces(t *testing.T) {
	const link = "lesson=first-mirror&scene=in-the-broker"
	sites := bareScene(t, link+"&hide=mirror-components,moves").FigureHeight(phoneFigure)
	assert.Less(t, bareScene(t, link).FigureHeight(phoneFigure), sites)
}
