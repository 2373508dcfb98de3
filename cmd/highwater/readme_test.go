//go:build full

package main

import (
	"image/gif"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
)

var readmePicture = regexp.MustCompile(
	`<!-- go run ./cmd/highwater shot -link '(\S+)' -lang (\w+) -o (\S+) -->\n!\[.+\]\((\S+)\)`)

func TestTheReadmeShowsACatchUpStepByStep(t *testing.T) {
	for name, lang := range map[string]string{"README.md": "en", "README.ru.md": "ru"} {
		page, err := os.ReadFile("../../" + name)
		require.NoError(t, err)
		m := readmePicture.FindStringSubmatch(string(page))
		require.NotNil(t, m, name)
		assert.Equal(t, []string{lang, m[4]}, m[2:4])

		s, err := newSession("", app.Plate)
		require.NoError(t, err)
		require.NoError(t, s.OpenLink(m[1]))
		var told string
		for _, step := range s.FigureReport().Stops {
			told += step.Title + " "
		}
		assert.Regexp(t, `asks the leader.*response begins at offset.3.*rejoins the ISR`, told)

		made := filepath.Join(t.TempDir(), "made.gif")
		status, _, errs := runWith("shot", "-link", m[1], "-lang", lang, "-o", made)
		require.Zero(t, status, errs)
		steps := len(s.FigureReport().Stops)
		assertShortAndLight(t, made, steps)
		assertShortAndLight(t, "../../"+m[4], steps)
	}
}

func assertShortAndLight(t *testing.T, path string, steps int) {
	file, err := os.Open(path)
	require.NoError(t, err)
	defer file.Close()
	info, err := file.Stat()
	require.NoError(t, err)
	assert.Less(t, info.Size(), int64(900_000), path)
	loop, err := gif.DecodeAll(file)
	require.NoError(t, err)
	const readingLeast, lengthMost = 200, 6500 // hundredths of a second
	var hundredths, rests int
	for _, delay := range loop.Delay {
		if hundredths += delay; delay >= readingLeast {
			rests++
		}
	}
	assert.Less(t, hundredths, lengthMost, path)
	assert.Equal(t, steps, rests, "%s: each step stays for its reading", path)
}
