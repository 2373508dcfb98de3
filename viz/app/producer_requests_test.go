//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestTheTimeDiagramTellsWhatHappened(t *testing.T) {
	s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lines         []string
		shown, absent []string
	}{
		{[]string{"lesson lost-response", "seek stop=retry"},
			[]string{"response lost", "timeout|", "|retry|", "Written twice"},
			[]string{"|time|", "not idempotent"}},
		{[]string{"lesson lost-response", "set delay=25s", "seek stop=retry"},
			[]string{"|25 s|", "Written once"}, []string{"timeout|", "retry"}},
		{[]string{"lesson lost-response", "set delay=35s", "seek stop=retry"},
			[]string{"response too late", "Written twice"}, nil},
		{[]string{"lesson lost-response", "set moment=3ms", "seek stop=retry"},
			[]string{"request lost", "Written once"}, nil},
		{[]string{"lesson lost-response", "variant idempotent", "seek stop=retry"},
			[]string{"duplicate of offset 1", "Written once"}, nil},
		{[]string{"lesson your-producer", "set acks=0", "seek stop=arrived"},
			[]string{"|paid|", "|sent|"}, nil},
		{[]string{"lesson first-sequence", "seek stop=setting"}, nil, []string{"not idempotent"}},
		{[]string{"lesson first-sequence", "seek stop=lost"},
			[]string{"3 retries", "gave up", "delivery.timeout.ms"}, nil},
		{[]string{"lesson beyond-idempotence", "seek stop=restart"},
			[]string{"|crash|", "|restart|", "PID 7", "PID 8"}, nil},
		{[]string{"lesson beyond-idempotence", "seek stop=free", "network cut shop",
			"send shop sales key=#55 value=paid", "crash shop"}, []string{"#55"}, nil},
		{[]string{"lesson reorder", "seek stop=round-trips"},
			[]string{"In order, but slower", "8 responses in 160 ms", "8 responses in 90 ms"}, nil},
	} {
		do(t, s, c.lines...)
		for _, size := range []draw.Pt{{X: 760, Y: 340}, {X: 390, Y: 520}} {
			text := stageText(s, size)
			text += strings.ReplaceAll(text, "|", " ") // a label may have two lines
			for _, want := range c.shown {
				assert.Contains(t, text, want, "%v %v", c.lines, size)
			}
			for _, unwanted := range c.absent {
				assert.NotContains(t, text, unwanted, "%v %v", c.lines, size)
			}
		}
	}
}

func TestAProducerSaysThatItIsNotIdempotent(t *testing.T) {
	s := atTheEnd(t, "producer", `cluster
topic orders
producer shop enable.idempotence=false
produce shop orders records=(alice=paid)`, "subject=(key:alice)")
	for _, size := range pageStages {
		assert.Contains(t, stageTexts(s, size), "not idempotent", size)
	}
}

func TestATaskAboutNewRecordsStartsWithAnEmptyNetwork(t *testing.T) {
	arrows := func(ops []draw.Op) int {
		return len(slices.DeleteFunc(slices.Clone(ops),
			func(op draw.Op) bool { return op.Layer != draw.Links }))
	}
	s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson lost-response", "seek stop=free")
	assert.Zero(t, arrows(s.Frame(760, 460).Ops))
	do(t, s, "send shop purchases records=(bob=paid)")
	assert.Positive(t, arrows(s.Frame(760, 460).Ops))
}

func TestEachPartOfTheProducerScreenCanBeHidden(t *testing.T) {
	const script = `lesson id=own screen=producer
en: Own

cluster brokers=3
topic orders replicas=3
producer app linger.ms=0
send app orders records=(a=1)
wait until=quiet
say at=all
en: All.

say at=fewer hide=(%s)
en: Fewer.

say at=subject subject=(key:a)
en: The subject alone.
`
	size := draw.P(1000, 600)
	for part, text := range map[string]string{"followers": "Broker 2", "order": "order preserved",
		"producer": "|app|", "producer-state": "|expects 1|"} {
		s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
		require.NoError(t, s.OpenLesson(Source{Name: "own", Text: fmt.Sprintf(script, part)}))
		do(t, s, "seek stop=all")
		require.Contains(t, stageText(s, size), text)
		for _, stop := range []string{"fewer", "subject"} {
			do(t, s, "seek stop="+stop)
			assert.NotContains(t, stageText(s, size), text, stop)
			assert.Contains(t, stageText(s, size), "Broker 1", stop)
			assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), stop)
		}
	}
}

func TestACountdownKeepsOffALostResponse(t *testing.T) {
	s := open(t, Options{Lang: "ru", UI: "bare", Motion: "none"})
	do(t, s, "lesson lost-response", "picture full", "seek stop=lost")
	var loss draw.Box
	frame := s.Frame(720, s.FigureHeight(720))
	for i := range frame.Ops {
		if frame.Ops[i].Text == "ответ потерян" {
			loss = frame.Ops[i].Box()
		}
	}
	require.False(t, loss.Empty())
	for i := range frame.Ops {
		if op := &frame.Ops[i]; op.Layer == draw.Over && op.Kind == draw.KindRect {
			assert.True(t, op.Box().Meet(loss).Empty(), op.Box())
		}
	}
}

func TestTheDiagramShowsABrokersStateWithoutAnyPart(t *testing.T) {
	for commands, state := range map[string]string{
		"slow b1 by=1s":        "|slow|",
		"cut b1 ctl":           "|isolated|",
		"suspend b1\nwait 2s":  "|stalled|",
		"kill b3\nwait 20s":    "|Broker 3|offline|",
		"cut b1 ctl\nwait 15s": "|Broker 1|still acts as leader|",
	} {
		for _, screen := range []string{"producer", "cluster"} {
			s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
			source := figure(screen, threeReplicas+commands, "subject=key:a")
			require.NoError(t, s.OpenLesson(source))
			for _, size := range stageSizes {
				assert.Subset(t, strings.Split(stageText(s, size), "|"), strings.Split(state, "|"),
					"%s %v", screen, size)
			}
		}
	}
}

func TestAStopThatOneDiagramCannotTellIsAFlow(t *testing.T) {
	const start = "cluster brokers=1\ntopic t partitions=3\nproducer p\nproducer q\n" +
		"send p t partition=0 key=a value=1\n"
	const twoProducers = start + "send q t partition=0 key=b value=2\nwait 1s"
	const twoPartitions = start + "send p t partition=1 key=b value=2\nwait 1s"
	const threePartitions = twoPartitions + "\nsend p t partition=2 key=c value=3\nwait 1s"
	for _, c := range []struct {
		commands, options string
		diagramOf         string // empty for a flow
	}{
		{twoProducers, "", ""},
		{twoProducers, "subject=all", ""},
		{twoProducers, "subject=(key:a, client:q)", ""},
		{twoProducers, "subject=key:b", "q"},
		{twoProducers, "subject=client:q", "q"},
		{twoProducers, "subject=all show=requests", "p"},
		{twoPartitions, "", "p"},
		{threePartitions, "", ""},
		{threePartitions, "subject=key:c", "p"},
		{strings.ReplaceAll(threePartitions, "send ", "produce "), "", ""},
	} {
		s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
		require.NoError(t, s.OpenLesson(figure("producer", c.commands, c.options)))
		texts := stageTexts(s, draw.P(1000, 600))
		if c.diagramOf == "" {
			assert.Subset(t, texts, []string{"p", "q", "t-0", "t-2", "a"}, c)
			assert.NotContains(t, texts, "time", c)
		} else {
			assert.Subset(t, texts, []string{"time", c.diagramOf}, c)
		}
		var selectable []string
		for _, table := range s.Status().Tables {
			for _, row := range table.Rows {
				selectable = append(selectable, strings.TrimPrefix(row.Line, "select "))
			}
		}
		assert.Subset(t, selectable, []string{"p", "q", "b1", "p/b1", "q/b1"}, c)
	}
}
