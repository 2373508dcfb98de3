//go:build full

package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/released"
	"highwater/viz/app"
	"highwater/viz/cluster"
)

var frozenFile = released.Dir + "/frozen.txt"

// atFormerStop are links of version 2 that name a stop of the book without its step. They open at
// the nearest place, so only the end of their commands is compared.
var atFormerStop = []string{"histories.jsonl:4", "links.json:16"}

// What users have stored must give the time, offsets and counters that are frozen for it. With
// -rewrite, new data gets its rows, and no row is ever changed.
func TestReleasedDataGivesItsFrozenValues(t *testing.T) {
	text, err := os.ReadFile(frozenFile)
	require.NoError(t, err)
	frozen := map[string]string{}
	for row := range strings.Lines(string(text)) {
		name, _, _ := strings.Cut(row, " ")
		frozen[name] += row
	}
	shared := sandboxSession(t, "")
	for _, stored := range released.AllStored(t) {
		want, isFrozen := frozen[stored.Name]
		delete(frozen, stored.Name)
		t.Run(stored.Name, func(t *testing.T) {
			s := shared
			if stored.File != "" {
				s = sandboxSession(t, stored.File)
			}
			got := storedValues(t, s, stored)
			if !isFrozen && *rewrite {
				text = append(text, got...)
				require.NoError(t, os.WriteFile(frozenFile, text, 0o644))
				return
			}
			if slices.Contains(atFormerStop, stored.Name) {
				want, _, _ = strings.Cut(want, "\n")
				got, _, _ = strings.Cut(got, "\n")
			}
			assert.Equal(t, want, got, stored.Link)
		})
	}
	assert.Empty(t, frozen, "these rows have lost their data")
}

func sandboxSession(t *testing.T, file string) *app.Session {
	s, err := newSessionWith(file, app.Options{Chrome: app.Canvas, Sandbox: true})
	require.NoError(t, err)
	return s
}

// storedValues has a row for the end of the user's commands, and one for the moment at which they
// open, if that is another.
func storedValues(t *testing.T, s *app.Session, stored released.Stored) string {
	open := func(l link.Link) {
		require.NoError(t, followLink(s, l, nil))
		require.NoError(t, finishAttack(s))
		require.NoError(t, closeReplay(s))
	}
	l := link.MustParse(stored.Link).Without("steps", "follow", "whatif")
	if stored.Draft != "" {
		require.NoError(t, s.OpenLesson(
			app.Source{Name: "draft", Text: migrate.History(stored.Draft)}))
	} else {
		open(l)
	}
	moment := valuesAt(s, s.Status().Step)
	if l.Has("clock") {
		open(l.Without("clock"))
	}
	if slices.Contains(atFormerStop, stored.Name) && s.Status().Fork == nil {
		require.NoError(t, s.Do("redo"))
	}
	end := valuesAt(s, s.History().Timeline.Len())
	rows := fmt.Sprintln(stored.Name, "end", end)
	if moment != end {
		rows += fmt.Sprintln(stored.Name, "opens", moment)
	}
	return rows
}

func valuesAt(s *app.Session, step int) string {
	timeline := s.History().Timeline
	w := timeline.World(step)
	values := []string{api.Span(w.Now - timeline.World(0).Now).String()}
	for _, r := range cluster.ReplicasIn(w, cluster.All) {
		values = append(values, fmt.Sprintf("%s/%s=%d,%d,%d,%d", r.Log.Name, w.Name(r.Node),
			r.Log.LogStart, r.Log.LastStableOffset(), r.Log.HW, r.Log.EndOffset))
	}
	values = append(values, committedOffsets(w)...)
	c, o := w.Counters(), w.Outcome()
	for _, counter := range []struct {
		name string
		n    int64
	}{{"acknowledged", c.Acknowledged}, {"lost", c.Lost}, {"duplicated", c.Duplicated},
		{"reordered", c.Reordered}, {"reread", c.Reread}, {"lag", c.Lag}, {"skipped", c.Skipped},
		{"resurrected", o.Resurrected}, {"deleted", o.Deleted}, {"failed", o.Failed},
		{"stranded", o.Stranded}} {
		if counter.n != 0 {
			values = append(values, fmt.Sprint(counter.name, "=", counter.n))
		}
	}
	return strings.Join(values, " ")
}

func committedOffsets(w *world.World) (values []string) {
	for i := range w.Clusters {
		for topic, t := range w.Clusters[i].Image().Topics {
			for part := range t.Parts {
				tp := api.TP{Topic: int32(topic), Partition: int32(part)}
				for _, p := range w.Pointers(i, tp) {
					if p.Client == 0 {
						values = append(values,
							fmt.Sprintf("%s@%d/%s-%d=%d", p.Group, i+1, t.Name, part, p.Offset))
					}
				}
			}
		}
	}
	return values
}
