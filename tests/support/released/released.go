package released

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/core/api"
	"highwater/tests/support/checkout"
	"highwater/viz/app"
)

// The data directories, relative to the package whose tests run.
var (
	Dir         = checkout.Path("tests/testdata/released") // 8af55065 and 32ed2ce
	Dir3425614a = Dir + "/3425614a"
	DirBc47ebae = Dir + "/bc47ebae"
	Dir0f2c8a04 = Dir + "/0f2c8a04"
	Dir1ce5c472 = Dir + "/1ce5c472"
	Dir26caff11 = Dir + "/26caff11"
	Dir8989d5c7 = Dir + "/8989d5c7"
	Dir67625bfe = Dir + "/67625bfe"
	Dir7b9989c3 = Dir + "/7b9989c3"
	Dir8a5aeb5a = Dir + "/8a5aeb5a"
	DirA8dde53f = Dir + "/a8dde53f"
	Dir3ed2c29a = Dir + "/3ed2c29a"
	Dir63d0f311 = Dir + "/63d0f311"
)

// Dirs has a directory for each release with names, links, commands and runs.
var Dirs = []string{Dir, Dir3425614a, DirBc47ebae, Dir0f2c8a04, Dir1ce5c472, Dir26caff11,
	Dir8989d5c7, Dir67625bfe, Dir7b9989c3, Dir8a5aeb5a, DirA8dde53f, Dir3ed2c29a, Dir63d0f311}

// Read decodes the JSON lists of that name in the given directories.
func Read[T any](t testing.TB, name string, dirs ...string) (all []T) {
	t.Helper()
	require.NotEmpty(t, dirs)
	for _, dir := range dirs {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		var rows []T
		require.NoError(t, json.Unmarshal(text, &rows))
		require.NotEmpty(t, rows)
		all = append(all, rows...)
	}
	return all
}

// Browser is browser.json: what a browser has stored, the link of "Share my shop", and that of a
// replay in the sandbox.
type Browser struct {
	LocalStorage map[string]string
	Shop, Again  string
}

// ReadBrowser decodes that file of a directory.
func ReadBrowser(t testing.TB, dir string) (b Browser) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "browser.json"))
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &b))
	return b
}

// Lesson is a row of names.json.
type Lesson struct {
	Lesson          string
	Variants, Stops []string
	Former          []string // earlier names of stops
	Unlisted        []string // variants that no menu offers
	Params          map[string][]string
}

// Link is a published link and what it showed. Version 1 links have Lesson and LEO, not State.
type Link struct {
	Name, Link, Lesson string
	File               string // the lesson file that the link needs, if any
	LEO                map[string]int
	State              *struct {
		Lesson, Variant, Stop, Lang string
		Own, Compare                bool
		Solved                      *bool
		Time                        string
		Facts                       map[string]any
		Logs                        []replica
	}
}

type replica struct {
	Of                  string
	Files               []string
	Start, LSO, HW, LEO int
}

// Links returns the links of all releases.
func Links(t testing.TB) []Link {
	links := Read[Link](t, "links-32ed2ce.json", Dir)
	for i := range links {
		links[i].Name = "v1-" + links[i].Lesson
	}
	for _, dir := range Dirs {
		for _, link := range Read[Link](t, "links.json", dir) {
			if link.File != "" {
				link.File = filepath.Join(dir, link.File)
			}
			links = append(links, link)
		}
	}
	return links
}

// solvedInPassing are the links that do not say when their task was completed, and in which its
// condition no longer holds at the end.
var solvedInPassing = []string{"challenge-failover"}

// faultAddress matches the step before a fault's verb, whose number a migration may change.
var faultAddress = regexp.MustCompile(`\d+\.\d+\.\d+(-in)?:`)

// Check compares the status after opening the link with what the link showed when it was made. A
// reader's commands keep their result. A place of the book is the nearest one today.
func (l Link) Check(t testing.TB, got app.Status) {
	t.Helper()
	assert.Empty(t, got.Alert)
	logs := replicas(t, got)
	want, keys := l.State, link.MustParse(l.Link)
	if want == nil {
		assert.Equal(t, l.Lesson, got.Lesson)
		for name, leo := range l.LEO {
			if keys.Has("j") {
				assert.Equal(t, leo, logs[name].LEO, name)
			}
		}
		return
	}
	if want.Lesson != "" { // or else only the stop was recorded
		assert.Equal(t, []any{want.Lang, want.Own, want.Compare},
			[]any{got.Lang, got.Fork != nil, got.Compare})
	}
	if l.File != "" && want.Lesson != "" { // an author's own file has not changed
		assert.Equal(t, []any{want.Lesson, want.Variant, want.Stop},
			[]any{got.Lesson, got.Variant, got.Stop})
	}
	isSameTask := l.File != "" || strings.HasPrefix(want.Variant, "challenge-")
	if want.Solved != nil && isSameTask && !slices.Contains(solvedInPassing, l.Name) {
		assert.Equal(t, *want.Solved, got.Solved, "solved")
	}
	switch {
	case keys.Has("steps"): // the step on which an address lands may change
		assert.NotNil(t, got.Turn, "Step by step is not open")
		today := link.MustParse(got.Link)
		if keys.Has("follow") {
			assert.Equal(t, keys.Get("follow"), today.Get("follow"))
		}
		if keys.Has("whatif") { // viz/app/stepper checks the step and the node that a fault strikes
			assert.Equal(t, faultAddress.ReplaceAllString(keys.Get("whatif"), ""),
				faultAddress.ReplaceAllString(today.Get("whatif"), ""))
		}
	case want.Own:
		for _, log := range want.Logs {
			assert.Equal(t, log, logs[log.Of])
		}
	case keys.Has("at") && !keys.Has("moves"):
		place, _ := migrate.Place(link.To(cmp.Or(want.Lesson, got.Lesson)).With("at", want.Stop))
		assert.Equal(t, place.Get("at"), got.Stop)
	}
}

// joinsLater are the links whose lessons begin once a consumer has joined its group, which takes
// round trips that their releases left out. frozen.txt has their times.
var joinsLater = []string{"group-task", "machine-basics", "machine-bookmark-state"}

// CheckSession is Check, and also compares the time and the counters, which a status lacks. Those
// describe the user's own history, so it closes a replay with the fix.
func (l Link) CheckSession(t testing.TB, s *app.Session) {
	t.Helper()
	l.Check(t, s.Status())
	if l.State == nil || !l.State.Own {
		return
	}
	if strings.Contains(l.Link, "&fix=on") {
		require.NoError(t, s.Do("fix"))
	}
	tl := s.History().Timeline
	w := tl.World(s.Status().Step)
	if l.State.Time != "" && !slices.Contains(joinsLater, l.Name) {
		assert.Equal(t, l.State.Time, api.Span(w.Now-tl.World(0).Now).String())
	}
	for name, want := range l.State.Facts {
		got, err := lesson.Fact(w, name)
		assert.NoError(t, err)
		assert.Equal(t, fmt.Sprint(want), got, name)
	}
}

// replicas reads the replica tables of a status, keyed by "topic-0/b1".
func replicas(t testing.TB, status app.Status) map[string]replica {
	out := map[string]replica{}
	for _, table := range status.Tables {
		if len(table.Files) == 0 {
			continue
		}
		r := replica{Of: filepath.ToSlash(filepath.Dir(table.Files[0].Line[len("select "):]))}
		for _, file := range table.Files {
			r.Files = append(r.Files, file.Name)
		}
		for i, offset := range []*int{&r.Start, &r.LSO, &r.HW, &r.LEO} {
			var err error
			*offset, err = strconv.Atoi(table.Watermarks[i][1])
			require.NoError(t, err)
		}
		out[r.Of] = r
	}
	return out
}
