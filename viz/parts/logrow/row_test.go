package logrow

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

var texts, textsErr = i18n.Parse(assets.Texts)

// rowOf is a log at rest, and a function that returns the words drawn so far.
func rowOf(t *testing.T, l *log.Log) (*Row, func() string) {
	require.NoError(t, textsErr)
	var frame draw.Frame
	frame.Reset(900, 100, theme.Light().Paper)
	in := &view.Input{Texts: texts, Lang: i18n.EN, Theme: theme.Light(), Phase: 1}
	play := strip.Playing(in)
	r := &Row{Kit: ui.Kit{Pen: draw.On(&frame), T: in.Theme}, In: in, Play: &play,
		Axis: &stage.Axis{Pitch: 300, Cols: []stage.Column{{To: 3}}},
		Log:  &strip.Log{Before: l, After: l, Now: l}, Box: draw.B(0, 0, 900, 60)}
	return r, func() string {
		var words []string
		for _, op := range frame.Ops {
			words = append(words, strings.Fields(op.Text)...)
		}
		return strings.Join(words, " ")
	}
}

func TestALogShowsTheWatermarksThatMatter(t *testing.T) {
	const none = -1
	earlier := subject.Parts{ByName: true, Shown: []string{"watermarks"}}
	wanted := subject.Parts{ByName: true, Shown: earlier.Shown, Wanted: earlier.Shown}
	for _, c := range []struct {
		name                string
		open, hw            int64
		parts               subject.Parts
		role                logview.Role
		pale, transactional bool
		want                string
	}{
		{"none before a stop shows them", none, 2, subject.Parts{ByName: true}, logview.Leader,
			true, false, ""},
		{"all is committed", none, 3, earlier, logview.Follower, false, false, "HW"},
		{"with transactions", none, 3, earlier, logview.Leader, false, true, "LSO"},
		{"an open one hides the HW", 1, 3, earlier, logview.Leader, false, true, "LSO"},
		{"unless the stop is about it", 1, 3, wanted, logview.Leader, false, true, "LSO HW"},
		{"and the log is the leader's", 1, 3, wanted, logview.Follower, false, true, "LSO"},
		{"an offline log has none", none, 3, wanted, logview.Offline, false, false, ""},
		{"a HW that is behind", none, 2, wanted, logview.Leader, false, false, "HW LEO"},
		{"later it explains pale records", none, 2, earlier, logview.Leader, true, false, "HW"},
		{"or is left out", none, 2, earlier, logview.Leader, false, false, ""},
	} {
		r, _ := rowOf(t, &log.Log{FirstUnstable: c.open, HW: c.hw, EndOffset: 3})
		r.In.Cue.Parts, r.Role, r.Pale = c.parts, c.role, c.pale
		var names []string
		for _, m := range r.Watermarks(c.transactional) {
			names = append(names, m.ID)
		}
		assert.Equal(t, c.want, strings.Join(names, " "), c.name)
	}
}

func TestAGapSaysWhatHappenedToItsRecord(t *testing.T) {
	const removed, missed = logview.Removed, logview.Missed
	for _, c := range []struct {
		name        string
		kind        logview.Kind
		mark        logview.Mark
		width       float32
		coordinated bool
		want        string
	}{
		{"a value", logview.Value, removed, 100, true, "alice removed"},
		{"a tombstone expires", logview.Tombstone, removed, 100, false, "tombstone expired"},
		{"without room for that word", logview.Tombstone, removed, 30, false, "alice"},
		{"a coordinated one keeps its key", logview.Tombstone, removed, 100, true, "alice removed"},
		{"a marker expires", logview.Commit, removed, 100, false, "COMMIT expired"},
		{"a coordinated one is removed", logview.Commit, removed, 100, true, "COMMIT removed"},
		{"a missed delete", logview.Tombstone, missed, 100, false, "alice missed the delete"},
		{"in a narrow cell", logview.Tombstone, missed, 30, false, "alice no tombstone"},
		{"a narrow marker keeps its diamond", logview.Commit, missed, 30, false, "alice"},
	} {
		r, _ := rowOf(t, nil)
		r.Coordinated = c.coordinated
		cell := logview.Cell{Key: "alice", Kind: c.kind, Marks: c.mark}
		gap := stage.Cell{Forms: r.captioned(cell)}
		cell = gap.FormIn(r.T, draw.B(0, 0, c.width, 50))
		got := strings.Join([]string{cell.Key, cell.Note, cell.Caption[0], cell.Caption[1]}, " ")
		assert.Equal(t, strings.Fields(c.want), strings.Fields(got), c.name)
	}
}

func TestARecordThatTheCleanerHasDroppedHasTheMarkOfARemovedOne(t *testing.T) {
	r, _ := rowOf(t, &log.Log{})
	r.Log.Node, r.In.Cue.Question = 1, true // which leaves out the marks of damage
	r.In.Cleaned = []view.Selection{{Kind: view.SelectRecord, Node: 1, ID: 0},
		{Kind: view.SelectRecord, Node: 2, ID: 1}}
	assert.Equal(t, logview.Removed, r.Cell(&view.Record{Offset: 0}).Marks)
	assert.Zero(t, r.Cell(&view.Record{Offset: 1}).Marks, "another replica has dropped it")
}
