package link

import (
	"errors"
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	_ "highwater/tests/support/fixedseed"
)

func TestLinksAsPeoplePasteThem(t *testing.T) {
	for pasted, printed := range map[string]string{
		"https://host/en/compaction/#at=pass":  "https://host/en/compaction/#at=pass",
		"https://host/en/compaction/?from=rss": "https://host/en/compaction/?from=rss",
		" #lesson=a&amp;at=b\n":                "#lesson=a&at=b",
		"lesson=a&at=t/21s":                    "#lesson=a&at=t/21s",
		"#lesson=a&at=b#?secret=wordpress":     "#lesson=a&at=b",
		"#at=first&lesson=a&at=last":           "#at=last&lesson=a",
		"#machine=a&&moves=2s_off~b1&end":      "#machine=a&moves=2s_off~b1&end",
		"#rename=word:x=C++ 2":                 "#rename=word%3Ax%3DC%2B%2B%202",
	} {
		l, err := Parse(pasted)
		require.NoError(t, err, pasted)
		assert.Equal(t, printed, l.String())
	}
}

func TestABadValueIsNamedAndTheRestIsRead(t *testing.T) {
	for _, value := range []string{"100%", "%zz", "%ff"} {
		l, err := Parse("#lesson=a&at=" + value + "&lang=ru")
		bad, _ := errors.AsType[*ValueError](err)
		assert.Equal(t, &ValueError{Name: "at", Value: value}, bad)
		assert.Equal(t, "#lesson=a&lang=ru", l.String())
	}
}

func TestAChangeLeavesTheOriginal(t *testing.T) {
	original := MustParse("#lesson=a&at=b&ui=bare")
	assert.Equal(t, "#lesson=a&at=c&ui=bare&back=",
		original.With("at", "c").With("back", "").String())
	assert.Equal(t, "#lesson=a&ui=bare", original.WithOptional("at", "").String())
	assert.Equal(t, "en/a/#at=b", original.Without("lesson", "ui").On("en/a/").String())
	assert.Equal(t, "#lesson=a&at=c&ui=bare&end", original.Merge(MustParse("#at=c&end")).String())
	assert.Equal(t, "#lesson=a&at=b&ui=bare", original.String())
}

func TestAReadableLinkEscapesOnlySigns(t *testing.T) {
	l := Link{Page: "ru/"}.With("values", "acks:all,a b&c").WithAnchor("ваша-очередь")
	assert.Equal(t, "ru/#values=acks:all,a%20b%26c&ваша-очередь", l.Readable())
	assert.Equal(t, "ваша-очередь", MustParse(l.String()).Anchor())
	assert.Empty(t, MustParse("#back=").Anchor())
}

func TestAnyTextSurvivesAsAValue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.OneOf(rapid.String(), rapid.StringMatching(`(&|amp;|#|=|%|\+| |/|2F|я){0,6}`))
		keys := rapid.MapOf(rapid.StringMatching(`[a-z.]{1,5}`), text).Draw(t, "keys")
		var written Link
		for name, value := range keys {
			written = written.With(name, value)
		}
		for _, printed := range []string{written.String(), written.Readable()} {
			read, err := Parse(printed)
			require.NoError(t, err)
			assert.Equal(t, keys, maps.Collect(read.All()))
		}
	})
}
