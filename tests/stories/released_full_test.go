//go:build full

package main

import (
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/course/published"
	_ "highwater/internal/testutil/lessgc"
	"highwater/internal/testutil/released"
	"highwater/internal/ui/bare"
	"highwater/viz/app"
)

// row is what a release told under the keys of a link.
type row struct {
	version           int
	keys, name, story string
}

// readRows returns the rows of each lesson.
func readRows(t *testing.T) map[string][]row {
	rows := map[string][]row{}
	for i, dir := range released.Dirs[slices.Index(released.Dirs, released.Dir26caff11):] {
		text, err := os.ReadFile(dir + "/stories.txt")
		require.NoError(t, err)
		for line := range strings.Lines(string(text)) {
			keys, story, _ := strings.Cut(strings.TrimSpace(line), separator)
			query, err := url.ParseQuery(keys)
			require.NoError(t, err)
			id := query.Get("lesson")
			rows[id] = append(rows[id], row{version: published.FirstWithScenes + i, keys: keys,
				name: id + "/" + query.Get("scene"), story: story})
		}
	}
	return rows
}

// disputed are the scenes that versions 7 and 8 tell differently. Without a version, a link gets
// the later story. The list is final.
var disputed = []string{"beyond-idempotence/stranger", "codecs/batch-size", "failover/outage",
	"high-watermark/task", "price-of-safety/pile", "price-of-safety/replacement",
	"price-of-safety/task", "take-a-rule-away/no-exceptions", "unclean-source/divergence"}

// corrected has the last version in which a machine told something that Kafka does not do. Only a
// link with such a version gets that story. Any other keeps the stops, the moves and the dare.
var corrected = map[string]int{"machine-deleted-key/": 11}

func (r row) checkNames(t *testing.T, s *app.Session) {
	story, err := storyAt(s, r.keys)
	require.NoError(t, err, r.keys)
	names := r.story[:strings.LastIndex(r.story, separator)]
	assert.Subset(t, strings.Fields(story), strings.Fields(names), r.keys)
}

// movesAtStops matches a column of them. Version 7 had none.
var movesAtStops = regexp.MustCompile(`\|( [a-z][\w-]*/[\w-]+)+ \|`)

func (r row) check(t *testing.T, s *app.Session, keys string) {
	story, err := storyAt(s, keys)
	require.NoError(t, err, keys)
	if r.version <= published.LastWithoutDecisions {
		story = movesAtStops.ReplaceAllString(story, "| - |")
	}
	assert.Equal(t, r.story, story, "%s was released in version %d. Another story takes another "+
		"name; then run bash tests/run accept", keys, r.version)
}

func TestReleasedScenesAndMachinesKeepTheirStories(t *testing.T) {
	waits := func(stop bare.Stop) bool { return stop.Waits }
	for id, rows := range readRows(t) {
		t.Run(id, func(t *testing.T) {
			s, err := openLesson(id)
			require.NoError(t, err)
			for _, r := range rows {
				switch {
				case r.version <= corrected[r.name]:
					r.checkNames(t, s)
				case r.version > published.FirstWithScenes || !slices.Contains(disputed, r.name):
					r.check(t, s, r.keys)
				}
				r.check(t, s, fmt.Sprint(r.keys, "&v=", r.version))
				if r.version <= published.LastWithoutDecisions {
					assert.False(t, slices.ContainsFunc(s.FigureReport().Stops, waits), r.keys)
				}
			}
		})
	}
}
