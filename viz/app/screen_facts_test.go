//go:build full

package app

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// partitionScreens show the records of a partition as cells.
var partitionScreens = []string{"cluster", "replicas", "stage", "producer", "mirror"}

const factsSetup = "cluster brokers=2 latency=5ms\ntopic t replicas=2\n" +
	"producer p acks=1 enable.idempotence=false linger.ms=0 request.timeout.ms=2000\n" +
	"produce p t key=a value=0\nwait 1s"

// factsMoves are histories of which random worlds are made. Each # becomes a new value.
var factsMoves = []string{
	"produce p t key=b value=#",
	"consume once t",
	"consume c t group=h",
	"consume c t group=h\ncommit c",
	"consume c t group=h\nproduce p t key=c value=#\nwait 1s\nconsume d t group=h",
	"consume c t group=h\nproduce p t key=d%d value=# count=2\nwait 1s\n" +
		"crash c\nreset-offsets h t to=3\nconsume c t group=h",
	"consumer m t group=g auto.offset.reset=earliest\nwait 12s",
	"poll m pause\nproduce p t key=e value=#",
	"poll m rewind",
	"crash m",
	"cut b2 b1\nproduce p t key=f value=#\nkill b1\nwait 15s\nheal b2 b1\nstart b1\nwait 15s",
	"send p t key=g value=#\nwait 7ms\ndrop last\nwait 5s",
}

// randomHistory leaves out the moves that do not apply.
func randomHistory(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 0))
	history := factsSetup
	for i := range 6 {
		move := strings.ReplaceAll(factsMoves[random.IntN(len(factsMoves))], "#", strconv.Itoa(i+1))
		next := history + "\n" + move + "\nwait 1s"
		l, err := lesson.Parse("figure.lesson", []byte(figure("cluster", next, "").Text))
		if err == nil {
			_, err = l.Play("", nil)
		}
		if err == nil {
			history = next
		}
	}
	return history
}

// shownFacts are the pointers, the marks on the leader's records, and the number of lost records.
type shownFacts struct {
	Pointers, Marks []string
	Lost            int64
}

func coreFacts(w *world.World) (f shownFacts) {
	for _, p := range w.Pointers(0, api.TP{}) {
		text := fmt.Sprintf("group %s: %d", p.Group, p.Offset)
		if !p.Committed() {
			text = fmt.Sprintf("Consumer %s: position %d", w.Name(p.Client), p.Offset)
		}
		f.Pointers = append(f.Pointers, text)
	}
	leader, r := w.ActiveLeader(0, api.TP{})
	for _, run := range w.DamagedRuns(api.TP{}) {
		for offset := run.From; offset < run.To; offset++ {
			if run.Covers(leader, r.Log, offset) {
				f.Marks = append(f.Marks, fmt.Sprint(offset, " ", run.Kind))
			}
		}
	}
	f.Lost = w.Counters().Lost
	return f.sorted()
}

func (f shownFacts) sorted() shownFacts {
	slices.Sort(f.Pointers)
	slices.Sort(f.Marks)
	f.Marks = slices.Compact(f.Marks)
	return f
}

var (
	pointerName = regexp.MustCompile(`^(?:group (\w+):|Consumer (\w+): position) (\d+)$`)
	lostCount   = regexp.MustCompile(`(?i)\blost:?[ |](\d+)`)
)

// drawnFacts reads a frame. It requires that each pointer stands at its offset and has a label.
func drawnFacts(t *testing.T, frame *draw.Frame, leader api.NodeID) (f shownFacts) {
	cells := map[string]draw.Box{}
	for _, h := range frame.Hits {
		if offset, ok := strings.CutPrefix(h.Line, "select t-0/"+leader.String()+"/"); ok &&
			!strings.HasSuffix(offset, ".log") {
			cells[offset] = h.Box
			for _, kind := range marksOn(frame, h.Box) {
				f.Marks = append(f.Marks, offset+" "+kind)
			}
		}
	}
	var texts []string
	for _, op := range frame.Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op.Text)
		}
	}
	for _, h := range frame.Hits {
		m := pointerName.FindStringSubmatch(h.Say)
		if m == nil {
			continue
		}
		f.Pointers = append(f.Pointers, h.Say)
		require.Contains(t, h.Tip, m[1]+m[2])
		cell, ok := cells[m[3]]
		require.True(t, slices.ContainsFunc(frame.Ops, func(op draw.Op) bool {
			const reach = 27 // a cell's margin and a committed offset's step aside, magnified
			x, hollow := op.Box().Mid().X, op.Stroke > 0
			return op.Kind == draw.KindPoly && op.N == 3 && hollow == (m[1] != "") &&
				!op.Box().Meet(h.Box).Empty() && (!ok || cell.X-reach <= x && x <= cell.X+2)
		}), "no triangle for %s at %v, by the cell %v", h.Say, h.Box, cell)
	}
	if m := lostCount.FindStringSubmatch(strings.Join(texts, "|")); m != nil {
		f.Lost, _ = strconv.ParseInt(m[1], 10, 64)
	}
	return f.sorted()
}

// marksOn recognizes the marks of damage around a cell by their colours and shapes.
func marksOn(frame *draw.Frame, cell draw.Box) (kinds []string) {
	const reach = 12 // a target may be smaller than its magnified cell
	t := theme.Light()
	for _, op := range frame.Ops {
		switch {
		case !cell.Inset(-reach).Holds(op.Box(), 0) || op.W < cell.W/2:
		case op.Kind == draw.KindLine && op.Edge == t.Wait.Edge:
			kinds = append(kinds, "reread")
		case op.Kind == draw.KindLine && op.Edge == t.Gone.Edge && op.Dash > 0:
			kinds = append(kinds, "skipped")
		case op.Kind == draw.KindRect && op.Fill == t.Gone.Edge:
			kinds = append(kinds, "duplicated")
		case op.Kind == draw.KindRect && op.Edge == t.Gone.Edge && op.Fill.A == 0:
			kinds = append(kinds, "reordered")
		}
	}
	return kinds
}

// requireSameFacts draws a history on every screen, and returns what they all show.
func requireSameFacts(t *testing.T, s *Session, history string) (want shownFacts) {
	t.Log(history)
	for _, screen := range partitionScreens {
		require.NoError(t, s.OpenLesson(figure(screen, history, "")))
		w := s.playhead.World()
		leader, _ := w.ActiveLeader(0, api.TP{})
		options := "hide=(byte-scale) focus=" + leader.String() + "/t-0"
		require.NoError(t, s.OpenLesson(figure(screen, history, options)))
		want = coreFacts(w)
		t.Log(screen)
		got := drawnFacts(t, s.Frame(1440, 900), leader)
		if screen == "stage" || screen == "producer" { // they have no place for a count
			got.Lost = want.Lost
		}
		if screen == "producer" { // its axis is time, so a table has the pointers
			got.Pointers = tabledPointers(s)
		}
		require.Equal(t, want, got, screen)
	}
	return want
}

// tabledPointers reads the producer screen's table of consumers.
func tabledPointers(s *Session) (pointers []string) {
	for _, table := range s.Tables() {
		for _, row := range table.Rows {
			if table.Title != s.say("requests.readers") {
				continue
			}
			text := "Consumer " + row.Cells[0] + ": " + row.Cells[2]
			if offset, ok := strings.CutPrefix(row.Cells[2], "commit "); ok {
				text = "group " + row.Cells[0] + ": " + offset
			}
			pointers = append(pointers, text)
		}
	}
	slices.Sort(pointers)
	return pointers
}

func TestScreensShowTheCoresFacts(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en", Theme: "light"})
	var seen []string
	for seed := range uint64(24) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			facts := requireSameFacts(t, s, randomHistory(seed))
			seen = slices.Concat(seen, facts.Pointers, facts.Marks)
			if facts.Lost > 0 {
				seen = append(seen, "lost")
			}
		})
	}
	for _, fact := range []string{"Consumer m", "Consumer once", "group g", "group h", "reread",
		"skipped", "duplicated", "lost"} {
		require.True(t, strings.Contains(strings.Join(seen, "|"), fact), "no world had %q", fact)
	}
}

func TestScreensShowBothKindsOfConsumers(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en", Theme: "light"})
	history := factsSetup + "\nconsumer m t group=g auto.offset.reset=earliest\nwait 12s\n" +
		"consume once t\nproduce p t key=z value=1\nwait 1s"
	require.Equal(t, []string{"Consumer m: position 2", "Consumer once: position 1", "group g: 1"},
		requireSameFacts(t, s, history).Pointers)
	for _, screen := range partitionScreens {
		require.NoError(t, s.OpenLesson(figure(screen, history, "hide=(byte-scale)")))
		texts := strings.Join(stageTexts(s, draw.P(1440, 900)), "|")
		labels := cmp.Or(map[string]string{
			"cluster":  `\|commit 1\|m · position 2\|once · position 1\|`,
			"producer": `\|once\|consumer\|.*\|m\|position 2.*\|group g`,
		}[screen], `\|(group g: 1|g) · once\|m\|`)
		require.Regexp(t, labels, texts, screen)
	}
}

func TestScreensShowALossThatIsWrittenAgain(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en", Theme: "light"})
	history := factsSetup + "\ncut b2 b1\nproduce p t key=b value=2\nkill b1\nwait 15s\n" +
		"produce p t key=b value=2\nwait 1s"
	require.EqualValues(t, 1, requireSameFacts(t, s, history).Lost)
}
