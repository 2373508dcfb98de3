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

func TestTheReadmeShowsBothWorldsOfAMachine(t *testing.T) {
	for name, lang := range map[string]string{"README.md": "en", "README.ru.md": "ru"} {
		page, err := os.ReadFile("../../" + name)
		require.NoError(t, err)
		m := readmePicture.FindStringSubmatch(string(page))
		require.NotNil(t, m, name)
		assert.Equal(t, []string{lang, m[4]}, m[2:4])

		s, err := newSession("", app.Plate)
		require.NoError(t, err)
		require.NoError(t, s.OpenLink(m[1]))
		require.NoError(t, s.Do("motion none"))
		require.NoError(t, s.Do("machine tour"))
		assert.Regexp(t, `acks=1: Orders lost: 2.*acks=all: Orders lost: 0.*Done\.`,
			s.FigureReport().Offer.Machine.State)

		made := filepath.Join(t.TempDir(), "made.gif")
		status, _, errs := runWith("shot", "-link", m[1], "-lang", lang, "-o", made)
		require.Zero(t, status, errs)
		assertShortAndLight(t, made)
		assertShortAndLight(t, "../../"+m[4])
	}
}

func assertShortAndLight(t *testing.T, path string) {
	file, err := os.Open(path)
	require.NoError(t, err)
	defer file.Close()
	info, err := file.Stat()
	require.NoError(t, err)
	assert.Less(t, info.Size(), int64(900_000), path)
	loop, err := gif.DecodeAll(file)
	require.NoError(t, err)
	var hundredths int
	for _, delay := range loop.Delay {
		hundredths += delay
	}
	assert.InDelta(t, 3000, hundredths, 500, path)
}
