package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/viz/draw"
)

// figure is a lesson with one stop, after some commands.
func figure(screen, commands, options string) Source {
	return Source{Name: "figure.lesson", Text: "lesson id=figure screen=" + screen +
		"\nen: Figure\n\n" + commands + "\n\nsay at=end why=none " + options + "\nen: The end.\n"}
}

// atTheEnd opens such a lesson at its last stop.
func atTheEnd(t *testing.T, screen, commands, options string) *Session {
	s, err := New(Options{Lessons: []Source{figure(screen, commands, options)},
		Texts: assets.Texts, Chrome: Canvas, Lang: "en", Motion: "none"})
	require.NoError(t, err)
	do(t, s, "seek stop=end")
	return s
}

const twoReplicas = "cluster brokers=2\ntopic t replicas=2\nproducer p acks=1\n"

var logFigures = []struct {
	name, screen, commands, options string
	shown, hidden                   []string
}{
	{"a long value is whole", "replicas",
		twoReplicas + "produce p t key=k value=SHOULD_NOT_SEE_THIS\nwait 1s", "hide=(watermarks)",
		[]string{"SHOULD_NOT_SEE_THIS"}, []string{"HW", "LEO"}},
	{"a cut link holds consumers back", "replicas",
		twoReplicas + "produce p t key=a value=1\nwait 1s\ncut b2 b1\nproduce p t key=b value=2", "",
		[]string{"link is cut: Broker 2 – Broker 1", "HW 1",
			"consumers wait for replication"}, nil},
	{"an outage has a length", "replicas",
		twoReplicas + "produce p t key=a value=1\nstop b2\nwait 20h",
		"", []string{"for 20\u00a0h"}, nil},
	{"a deposed leader does not know it", "replicas", "cluster brokers=3\ntopic t replicas=3\n" +
		"producer p\nproduce p t key=a value=1\ncut b1 ctl\nwait 15s", "",
		[]string{"still acts as leader", "Broker 1 – controller"}, nil},
	{"a group rereads what it did not commit", "replicas", twoReplicas +
		"produce p t key=a value=1\nwait 1s\nconsume c t group=g\ncommit c\n" +
		"produce p t key=b value=2\nwait 1s\nconsume c t group=g\nconsume d t group=g", "",
		[]string{"d reread offset 1", "group g: 1"}, nil},
	{"a group member is a pointer", "replicas", twoReplicas +
		"consumer reader t group=g auto.offset.reset=earliest\nproduce p t key=a value=1\nwait 10s",
		"", []string{"group g: 1 · reader"}, nil},
	{"kept records are not folded", "replicas",
		twoReplicas + "produce p t count=90 key=k%d value=v", "keep=40..41",
		[]string{"|40|", "|41|"}, nil},
	{"a group member is a consumer", "producer", twoReplicas +
		"consumer m t group=g auto.offset.reset=earliest\nproduce p t key=a value=1\nwait 10s", "",
		[]string{"|m|position 1 · commit 1|group g|"},
		[]string{"|m|producer"}},
}

func TestLogsShowTheCause(t *testing.T) {
	for _, c := range logFigures {
		t.Run(c.name, func(t *testing.T) {
			s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
			require.NoError(t, s.OpenLesson(figure(c.screen, c.commands, c.options)))
			for _, size := range stageSizes {
				texts := "|" + strings.Join(stageTexts(s, size), "|") + "|"
				for _, text := range c.shown {
					assert.Contains(t, texts, text, size)
				}
				for _, text := range c.hidden {
					assert.NotContains(t, texts, text, size)
				}
				assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), size)
			}
		})
	}
}

func TestQuestionsHideTheVerdict(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	for _, c := range []struct{ lesson, question, verdict string }{
		{"deleted-comes-back", "guess", "missed"},
		{"diverged-logs", "guess", "lost"},
		{"mcco-mtro", "which", "holds the MTRO back"},
		{"high-watermark", "guess", "consumers wait"},
	} {
		do(t, s, "lesson "+c.lesson, "seek stop="+c.question)
		assert.NotContains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), c.verdict, c.lesson)
	}
}
