package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/viz/draw"
)

// hitOf finds the middle of what answers to a line in the picture.
func hitOf(t *testing.T, s *Session, line string) draw.Pt {
	f := s.Frame(1440, 900)
	for i := len(f.Hits) - 1; i >= 0; i-- {
		if h := &f.Hits[i]; h.Line == line {
			return h.Box.Mid()
		}
	}
	t.Fatalf("nothing says %q", line)
	return draw.Pt{}
}

func click(s *Session, p draw.Pt) {
	s.Pointer(p.X, p.Y, PointerMove)
	s.Pointer(p.X, p.Y, PointerDown)
	s.Pointer(p.X, p.Y, PointerUp)
}

// records counts what is in the first log at the end of the run.
func records(s *Session) int64 {
	w := s.run().Timeline.World(s.run().Timeline.Len())
	return w.Brokers()[0].Replicas[0].Log.EndOffset
}

// TestLosingAResponseByPointing: a reader points at a response and loses it, sees the retry, takes
// it back, turns idempotence on and does the same again.
func TestLosingAResponseByPointing(t *testing.T) {
	for variant, want := range map[string]int64{"plain": 3, "idempotent": 2} {
		s := open(t, Options{})
		do(t, s, "lesson lost-response", "variant "+variant, "motion none", "seek stop=sent")
		click(s, hitOf(t, s, "select m4"))
		require.Equal(t, "message", s.Status().Selected.Kind)
		click(s, hitOf(t, s, "do drop m4"))
		st := s.Status()
		require.NotNil(t, st.Fork)
		require.Equal(t, []string{"drop m4"}, st.Fork.Lines)
		lines := s.run().Timeline.Journal().Lines
		require.Equal(t, "drop m4", lines[len(lines)-2].Text)
		require.True(t, lines[len(lines)-1].RunOn, "what follows is no line of the reader")
		require.Equal(t, st.Steps, st.Step, "time goes on by itself")
		require.Equal(t, want, records(s), variant)
		kinds := map[event.Kind]int{}
		for n := st.Fork.Step; n <= st.Steps; n++ {
			for _, e := range s.run().Timeline.Step(max(n, 1)).Events {
				kinds[e.Kind]++
			}
		}
		assert.Equal(t, 1, kinds[event.ClientRetry])
		assert.Equal(t, variant == "idempotent", kinds[event.Duplicate] == 1)
		do(t, s, "undo")
		require.Nil(t, s.Status().Fork)
		require.Equal(t, "sent", s.Status().Stop)
	}
}

// TestVerbsSayWhyTheyCannot: a verb that cannot act is there, is off, and has a reason.
func TestVerbsSayWhyTheyCannot(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson reorder", "seek stop=under-way")
	for thing, want := range map[string][]string{
		"m3":          {"drop", "delay", "delay-long"},
		"m99":         {"drop!", "delay!", "delay-long!"},
		"shop/b1":     {"cut", "drop-response", "stall", "disconnect"},
		"shop/b3":     {"cut", "drop-response", "stall", "disconnect"},
		"shop":        {"send", "burst", "drop-response", "crash", "restart"},
		"shop/B2":     {"drop", "delay", "delay-long"},
		"shop/B1":     {"drop!", "delay!", "delay-long!"},
		"orders-0/b2": {"stop", "kill", "make-leader!"},
		"b1":          {"stop", "kill"},
	} {
		do(t, s, "select "+thing)
		var got []string
		for _, c := range s.Status().Verbs {
			id := c.ID
			if c.Off {
				id += "!"
				require.NotEmpty(t, c.Reason, "%s %s", thing, c.ID)
			}
			got = append(got, id)
		}
		assert.Equal(t, want, got, thing)
		do(t, s, "select")
	}
	for _, thing := range []string{"shop/b9", "shop/x1", "shop/", "shop/B", "billing"} {
		require.Error(t, s.Do("select "+thing), thing)
	}
}

// TestTheSceneInWords: what the picture shows of clients, wire and brokers stands in tables whose
// rows select the thing.
func TestTheSceneInWords(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	do(t, s, "lesson reorder", "variant article-idempotent", "seek stop=rejected")
	titles := map[string]Table{}
	for _, tab := range s.Status().Tables {
		titles[strings.SplitN(tab.Title, ",", 2)[0]] = tab
	}
	wire, ok := titles["Requests and responses in flight"]
	require.True(t, ok, titles)
	require.Len(t, wire.Rows, 3)
	for _, r := range wire.Rows {
		require.NoError(t, s.Do(r.Line))
		require.Equal(t, "message", s.Status().Selected.Kind)
	}
	order, ok := titles["Order sent and order read"]
	require.True(t, ok)
	assert.Equal(t, "in order so far, 3 pending", order.Rows[1].Cells[2])
	assert.Len(t, titles["Batches of producer shop (PID 7 · next seq 4)"].Rows, 3)
}

// TestEachOfTwoVariantsHasItsSentence: what is true of one is not said of the other.
func TestEachOfTwoVariantsHasItsSentence(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	do(t, s, "lesson lost-response", "seek stop=retry")
	plain := s.Status().Caption
	do(t, s, "variant idempotent", "seek stop=retry")
	idempotent := s.Status().Caption
	require.NotEqual(t, plain, idempotent)
	do(t, s, "compare plain")
	assert.Equal(t, "*Idempotent.* "+idempotent+"\n*No idempotence.* "+plain, s.Status().Caption)
	do(t, s, "seek stop=sent") // the same is true of both
	assert.NotContains(t, s.Status().Caption, "\n")
}

// TestBothVariantsAtOnce: a comparison shows the rows of both, each with its own judgement.
func TestBothVariantsAtOnce(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	do(t, s, "lesson lost-response", "picture full", "compare idempotent", "seek stop=retry")
	for _, size := range [][2]float32{{1440, 900}, {760, 460}, {390, 844}} {
		f := s.Frame(size[0], size[1])
		text := ""
		for i := range f.Ops {
			text += f.Ops[i].Text + "\n"
		}
		assert.Contains(t, text, "duplicate: alice paid\n", size)
		assert.Contains(t, text, "no duplicates\n", size)
		assert.Contains(t, text, "No idempotence\n", size)
		assert.Contains(t, text, "Idempotent\n", size)
	}
}

func TestARequestNamesItsRecordOnTheReplicasScreen(t *testing.T) {
	s := open(t, Options{})
	do(t, s, "lesson high-watermark", "motion none", "seek stop=in-step", "experiment on")
	var cards string
	for range 5 {
		if do(t, s, "step"); s.Do("select m13") == nil && s.Status().Selected != nil {
			cards += fmt.Sprint(s.Status().Selected.Facts)
		}
	}
	require.Contains(t, cards, "bob")
}
