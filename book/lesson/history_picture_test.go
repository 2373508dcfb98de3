package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
)

func TestAHistoryHasTheLayersOfItsCause(t *testing.T) {
	const replicated = "cluster brokers=2; topic t assignment=(b1:b2); "
	for _, c := range []struct {
		name, commands string
		in             subject.Arrangement
		parts          []string
	}{
		{name: "a roll by size", in: subject.Logs, parts: []string{"size-limit", "byte-scale"},
			commands: "cluster; topic t internal.segment.bytes=200; producer p; " +
				"produce p t count=6 every=1s"},
		{name: "a roll by age", in: subject.Logs, parts: []string{"segments", "ages"},
			commands: "cluster; topic t segment.ms=1000; producer p; produce p t count=2 every=5s"},
		{name: "a lost record", in: subject.Logs, parts: []string{"epochs", "acks"},
			commands: replicated + "producer p acks=1; cut b2 b1; produce p t key=a value=1; " +
				"kill b1; wait 20s"},
		{name: "a reread", in: subject.Flow, parts: []string{"positions", "commits"},
			commands: "cluster; topic t; producer p; produce p t count=2; " +
				"consumer c t group=g auto.offset.reset=earliest enable.auto.commit=false; " +
				"wait 10s; crash c; restart c; wait 60s"},
		{name: "a fault without harm", in: subject.Flow, parts: []string{"followers", "watermarks"},
			commands: replicated + "producer p; produce p t count=1; kill b2; wait 20s"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l, err := LoadHistory("own", []byte(strings.ReplaceAll(c.commands, "; ", "\n")))
			require.NoError(t, err)
			run, err := l.Play("", nil)
			require.NoError(t, err)
			assert.Equal(t, c.in, run.Lesson.Arrangement())
			assert.Subset(t, run.Stops[len(run.Stops)-1].Picture.Show, c.parts)
		})
	}
}
