package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRunLinkStopsAtItsMoment(t *testing.T) {
	_, want, _ := runWith("run", "compaction", "-until", "pass", "-lang", "ru")
	for _, link := range []string{
		"https://example.org/blog/ru/compaction/#at=pass",
		"https://example.org/ru/compaction/pass/?utm_source=chat",
		" #lesson=compaction&amp;at=pass&amp;lang=ru#?secret=1\n",
	} {
		status, got, errs := runWith("run", "-link", link)
		require.Zero(t, status, errs)
		assert.Equal(t, want, got, link)
	}
}

func TestShotLinkDrawsTheSamePictureAsFlags(t *testing.T) {
	shot := func(args ...string) string {
		file := filepath.Join(t.TempDir(), "f.svg")
		status, _, errs := runWith(append([]string{"shot", "-o", file}, args...)...)
		require.Zero(t, status, errs)
		picture, err := os.ReadFile(file)
		require.NoError(t, err)
		return string(picture)
	}
	assert.Equal(t, shot("compaction", "-variant", "day", "-at", "pass", "-theme", "dark"),
		shot("-link", "ru/compaction/#variant=day&at=pass&theme=dark", "-lang", "en"))
}

func TestBadLinksNameTheCause(t *testing.T) {
	for link, cause := range map[string]string{
		"compaction":                         "lesson",
		"https://example.org/":               "lesson",
		"https://example.org/en/nosuch/":     "nosuch",
		"#lesson=compaction&at=nowhere~2":    "nowhere",
		"#lesson=compaction&set.retain=soon": "set.retain=soon",
		"#lesson=compaction&j=a!!":           "damaged",
	} {
		status, _, errs := runWith("run", "-link", link)
		assert.Equal(t, exitUsage, status, link)
		assert.Contains(t, errs, cause, link)
	}
}
