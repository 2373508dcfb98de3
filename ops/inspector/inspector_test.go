package inspector_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
	"highwater/ops/survey"
	"highwater/text/i18n"
	"highwater/viz/draw"
)

// segments are directories that Kafka's own storage classes have written, damaged ones too.
const segments = "../../tests/testdata/segments"

// now is a day after the records of the directories.
const now = 1_700_086_400_000

func directories(t *testing.T) []string {
	t.Helper()
	var dirs []string
	for _, pattern := range []string{"*-0", "damaged/*-0"} {
		found, err := filepath.Glob(filepath.Join(segments, pattern))
		require.NoError(t, err)
		dirs = append(dirs, found...)
	}
	require.Greater(t, len(dirs), 20)
	return dirs
}

func open(t *testing.T, dir, lang, theme string, beside ...string) *inspector.Desk {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var files []inspect.File
	for _, e := range entries {
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		require.NoError(t, err)
		if inspect.LooksLikePartitionFile(e.Name()) {
			files = append(files, inspect.File{Name: e.Name(), Size: int64(len(data)),
				Data: bytes.NewReader(data)})
		}
	}
	d, err := inspector.Open(inspector.Directory{Name: filepath.Base(dir), Files: files,
		Beside: map[string]string{survey.CleanerCheckpoint: append(beside, "0\n0\n")[0]}},
		inspector.Options{Texts: assets.Files(), Lang: lang, Theme: theme,
			Now: now})
	require.NoError(t, err)
	d.Wait()
	return d
}

// rawKey is the name of a text where the text itself should stand.
var rawKey = regexp.MustCompile(`\b(finding|asked|change|field|why|files)\.[a-z]`)

// tour goes through everything that a picture can show.
var tour = []string{"partition", "tab clean", "segment 0", "batch 0", "field 0", "record 0",
	"up", "up", "tab why", "up", "roll", "tab clean", "tab state"}

// TestPictures: nothing is cut, covered, too small or too pale, whatever the files hold.
func TestPictures(t *testing.T) {
	looks := []struct {
		w, h        float32
		lang, theme string
	}{{1440, 900, "en", "light"}, {1440, 900, "ru", "dark"}, {760, 460, "ru", "light"},
		{760, 460, "en", "dark"}, {390, 844, "ru", "dark"}, {390, 844, "en", "light"}}
	for i, dir := range directories(t) {
		for j, l := range looks {
			if i%3 != j%3 { // each directory in two looks
				continue
			}
			d := open(t, dir, l.lang, l.theme)
			for _, line := range tour {
				_ = d.Do(line) // a damaged segment may have no batch to open
				d.Wait()
				f := d.Frame(l.w, l.h)
				where := fmt.Sprint(filepath.Base(dir), " ", l, " after ", line)
				assert.Empty(t, draw.Check(f), where)
				assert.Empty(t, draw.Targets(f), where)
				assert.NotEmpty(t, f.Say, where)
				assert.NotRegexp(t, rawKey, f.Say, where)
			}
		}
	}
}

// TestEverythingHasWords: what can be found, and every part of a batch, is told in both languages.
func TestEverythingHasWords(t *testing.T) {
	texts, err := i18n.Parse(assets.Files())
	require.NoError(t, err)
	for p := record.PartBaseOffset; p <= record.PartOther; p++ {
		key := "field." + strings.ToLower(p.String())
		assert.True(t, texts.Has(key), key)
	}
	seen := map[string]bool{}
	for _, dir := range directories(t) {
		entries, err := os.ReadDir(dir)
		require.NoError(t, err)
		var files []inspect.File
		for _, e := range entries {
			data, err := os.ReadFile(filepath.Join(dir, e.Name()))
			require.NoError(t, err)
			files = append(files, inspect.File{Name: e.Name(), Size: int64(len(data)),
				Data: bytes.NewReader(data)})
		}
		for _, f := range inspect.Directory(filepath.Base(dir), files, inspect.Options{}).Findings {
			seen[f.Key] = true
			assert.True(t, texts.Has("finding."+f.Key), f.Key)
		}
	}
	assert.Greater(t, len(seen), 10)
}

// point moves the pointer to the middle of what says a line, and clicks it if asked to.
func point(t *testing.T, d *inspector.Desk, line string, click bool) {
	t.Helper()
	f := d.Frame(1440, 900)
	for _, h := range f.Hits {
		if h.Line != line {
			continue
		}
		m := h.Box.Mid()
		d.Pointer(m.X, m.Y, inspector.Move)
		if click {
			d.Pointer(m.X, m.Y, inspector.Down)
			d.Pointer(m.X, m.Y, inspector.Up)
		}
		return
	}
	require.Fail(t, "nothing in the picture says "+line)
}

// TestFromThePartitionToAByte goes down by clicks, and what a pointer rests on lights up.
func TestFromThePartitionToAByte(t *testing.T) {
	d := open(t, segments+"/transactional-0", "en", "light")
	point(t, d, "segment 1", true)
	point(t, d, "batch 0", true)
	dark := d.Frame(1440, 900).String()
	point(t, d, "record 0", false)
	lit := d.Frame(1440, 900)
	assert.NotEqual(t, dark, lit.String(), "its bytes light up with the record")
	point(t, d, "field 0", false)
	assert.Contains(t, d.Frame(1440, 900).Say, "the CRC does not cover it")
	d.Pointer(0, 0, inspector.Leave)
	assert.Equal(t, dark, d.Frame(1440, 900).String())
	for range 2 {
		assert.True(t, d.Key("Escape"))
	}
	assert.Contains(t, d.Frame(1440, 900).Say, "3 segments")
}

// TestFind: a search goes to the record, and says so if there is none.
func TestFind(t *testing.T) {
	d := open(t, segments+"/multi-segment-0", "en", "light")
	require.NoError(t, d.Do("find 70"))
	d.Wait()
	assert.Contains(t, d.Frame(1440, 900).Say, "offset 70 ")
	require.NoError(t, d.Do("find key=nobody has this key"))
	d.Wait()
	assert.Contains(t, d.Frame(1440, 900).Say, "No matches")
	require.Error(t, d.Do("find time=yesterday"))
	d.Type("7")
	d.Type("1`")
	assert.Contains(t, d.Frame(1440, 900).Say, "Find: 71'")
	assert.True(t, d.Key("Backspace"))
	assert.True(t, d.Key("Enter"))
	d.Wait()
	assert.Contains(t, d.Frame(1440, 900).Say, "offset 71 ")
}

// TestSettings: what Kafka's tools print changes the answers, and nonsense changes nothing.
func TestSettings(t *testing.T) {
	d := open(t, segments+"/transactional-0", "en", "light")
	require.NoError(t, d.Do("tab why"))
	assert.Contains(t, d.Frame(1440, 900).Say, "compact is assumed")
	require.NoError(t, d.Do("settings Topic: transactional Configs: cleanup.policy=delete"))
	assert.Contains(t, d.Frame(1440, 900).Say, "cleanup.policy does not include compact")
	require.Error(t, d.Do("settings cleanup.policy=sweep"))
	require.Error(t, d.Do("settings Topic: visits Configs: cleanup.policy=compact"))
	for _, want := range []string{"other topics (visits)", "cleanup.policy=delete (line 1)",
		"Assumed settings", "segment.ms=604800000"} {
		assert.Contains(t, d.Frame(1440, 900).Say, want)
	}
	assert.Contains(t, d.Frame(1440, 900).Say, "cleanup.policy does not include compact")
}

// TestWhateverTheBytes: no damage stops the desk. The draws are the same every time.
func TestWhateverTheBytes(t *testing.T) {
	draws := rand.New(rand.NewPCG(1, 2))
	for _, dir := range []string{"transactional-0", "compacted-0", "lz4-0", "headers-0"} {
		entries, err := os.ReadDir(filepath.Join(segments, dir))
		require.NoError(t, err)
		for range 40 {
			var files []inspect.File
			for _, e := range entries {
				data, err := os.ReadFile(filepath.Join(segments, dir, e.Name()))
				require.NoError(t, err)
				for range draws.IntN(4) {
					if len(data) > 0 {
						data[draws.IntN(len(data))] = byte(draws.Uint32())
					}
				}
				data = data[:len(data)-draws.IntN(len(data)/20+1)]
				files = append(files, inspect.File{Name: e.Name(), Size: int64(len(data)),
					Data: bytes.NewReader(data)})
			}
			d, err := inspector.Open(inspector.Directory{Name: dir, Files: files},
				inspector.Options{Texts: assets.Files(), Lang: "en",
					Theme: "light", Now: now})
			require.NoError(t, err)
			d.Wait()
			for _, line := range append(tour, "segment 0", "batch 0", "rows 1", "find key=a") {
				_ = d.Do(line)
				d.Wait()
				require.NotEmpty(t, d.Frame(760, 460).Ops)
			}
		}
	}
}

// TestCheckpoint: up to where a log is clean stands beside its directory, and decides the ratio.
func TestCheckpoint(t *testing.T) {
	d := open(t, segments+"/multi-segment-0", "en", "light")
	require.NoError(t, d.Do("tab why"))
	assert.Contains(t, d.Frame(1440, 900).Say, "so all of the log counts as dirty")
	absent := d.Frame(1440, 900).Say
	d = open(t, segments+"/multi-segment-0", "en", "light", "")
	require.NoError(t, d.Do("tab why"))
	assert.Equal(t, absent, d.Frame(1440, 900).Say, "an empty checkpoint has no entries")
	d = open(t, segments+"/multi-segment-0", "en", "light", "0\r\n1\r\nmulti-segment 0 66\r\n")
	require.NoError(t, d.Do("tab why"))
	text := d.Frame(1440, 900).Say
	assert.NotContains(t, text, "counts as dirty")
	assert.Contains(t, text, "dirty offset (66)")
}
