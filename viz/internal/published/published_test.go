package published

import (
	"io/fs"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
)

func TestReleasedNamesStillWork(t *testing.T) {
	ids := regexp.MustCompile(`(?m)^lesson id=(\S+)`).FindAllStringSubmatch(version2, -1)
	require.Len(t, ids, 47)
	for _, id := range ids {
		t.Run(id[1], func(t *testing.T) {
			text, err := fs.ReadFile(assets.Lessons(), id[1]+".lesson")
			require.NoError(t, err)
			current, err := lesson.Parse(id[1], text)
			require.NoError(t, err)
			versions, err := AllLessons(id[1])
			require.NoError(t, err)
			require.NotEmpty(t, versions)
			if old := versions[0].Variants; len(old) > 0 {
				assert.Equal(t, old[0].ID, current.Variants[0].ID, "the default variant")
			}
			for _, old := range versions {
				checkNames(t, old, current)
			}
		})
	}
}

func checkNames(t *testing.T, old, current *lesson.Lesson) {
	for _, v := range old.Variants {
		_, ok := current.Variant(v.ID)
		assert.True(t, ok, "variant %s", v.ID)
	}
	for _, p := range old.Params {
		for _, value := range append([]string{p.Default}, p.Values...) {
			_, err := current.Settings("", []lesson.Setting{{Name: p.Name, Value: value}})
			assert.NoError(t, err, "%s=%s", p.Name, value)
		}
	}
	_, oldStops, err := old.Run("")
	require.NoError(t, err)
	_, stops, err := current.Run("")
	require.NoError(t, err)
	for _, stop := range oldStops {
		named := func(s lesson.Stop) bool { return s.Named(stop.ID) }
		assert.True(t, slices.ContainsFunc(stops, named), "stop %s", stop.ID)
	}
}
