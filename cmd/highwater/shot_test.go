//go:build full

package main

import (
	"bytes"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestShot draws one moment in each format and reads it back.
func TestShot(t *testing.T) {
	dir := t.TempDir()
	shot := func(name string, more ...string) []byte {
		file := filepath.Join(dir, name)
		var out, errs bytes.Buffer
		args := append([]string{"shot", "segments", "-at", "roll", "-size", "480x640", "-o", file},
			more...)
		require.Equal(t, exitOK, run(args, &out, &errs), errs.String())
		assert.Contains(t, out.String(), "segments at roll, ")
		b, err := os.ReadFile(file)
		require.NoError(t, err)
		return b
	}
	svg := string(shot("a.svg", "-lang", "ru"))
	assert.True(t, strings.HasPrefix(svg, "<svg"), "%.40s", svg)
	assert.Contains(t, svg, "lang=\"ru\"")

	img, err := png.Decode(bytes.NewReader(shot("a.png", "-scale", "2", "-theme", "dark")))
	require.NoError(t, err)
	assert.Equal(t, 960, img.Bounds().Dx())

	anim, err := gif.DecodeAll(bytes.NewReader(shot("a.gif", "-size", "300x300")))
	if assert.NoError(t, err) {
		assert.Greater(t, len(anim.Image), 5, "it moves")
	}
}

// TestShotRefuses tells in one sentence what is wrong with the command line.
func TestShotRefuses(t *testing.T) {
	out := filepath.Join(t.TempDir(), "a.png")
	moving := strings.TrimSuffix(out, "png") + "gif"
	for args, want := range map[string]string{
		"segments -at 99 -o " + out:                   "the lesson has steps 0 to ",
		"segments -at -1 -o " + out:                   "the lesson has steps 0 to ",
		"segments -ui huge -o " + out:                 "expected figure, player, lab",
		"segments -size 4096x4096 -scale 4 -o " + out: ".png allows at most 67108864",
		"segments -size 4096x4096 -o " + moving:       ".gif allows at most 4194304",
		"":                                            "specify one lesson",
		"nosuch -o " + out:                            "nosuch",
		"segments":                                    "specify -o",
		"segments -o a.bmp":                           ".svg, .png or .gif",
		"segments -at nowhere -o " + out:              "nowhere",
		"segments -size 12 -o " + out:                 "WIDTHxHEIGHT",
		"segments -size 10x9000 -o " + out:            "from 200 to 4096",
		"segments -theme pink -o " + out:              "expected light, dark, contrast",
		"segments -lang de -o " + out:                 "expected ru, en",
		"segments -scale 99 -o " + out:                "0.25 to 4",
		"segments -variant nosuch -o " + out:          "nosuch",
		"segments -ui bare -to z -o " + out:           "`to=z`. Valid values: one-file,",
		"segments -scene names -o " + out:             "-scene needs -ui bare",
		"segments -ui bare -scene z -o " + out:        "full-file",
		"segments -hide z -o " + out:                  "`hide=z`. Valid values: acks,",
		"segments -rename z=y -o " + out:              `no topic, key or client "z"`,
		"segments -rename a=<b> -o " + out:            `rename "a=<b>": expected OLD=NEW`,
		"segments -to roll -o " + out:                 "only a GIF or a bare figure",
		"segments -narrated -o " + out:                "can be narrated",
		"segments -no-caption -caption x -o " + out:   "not both",
		"segments -o /nowhere/at/all.png":             "no such file",
	} {
		var std, errs bytes.Buffer
		status := run(append([]string{"shot"}, strings.Fields(args)...), &std, &errs)
		assert.Equal(t, exitUsage, status, args)
		assert.Contains(t, errs.String(), want, args)
	}
}

func TestShotFigureFlags(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.svg")
	shot := func(args string, more ...string) (said, svg string) {
		var out, errs bytes.Buffer
		all := append(strings.Fields("shot "+args), append(more, "-o", file)...)
		require.Equal(t, exitOK, run(all, &out, &errs), errs.String())
		b, err := os.ReadFile(file)
		require.NoError(t, err)
		return out.String(), string(b)
	}
	said, svg := shot("deleted-comes-back -ui bare -variant article -from deleted -to hole " +
		"-hide table -rename K=ключ,foo=bar")
	assert.Contains(t, said, "at hole, 720×")
	assert.Contains(t, svg, ">ключ</text>")
	assert.NotContains(t, svg, "a new consumer")

	said, _ = shot("-ui bare -size 360 -link #lesson=deleted-comes-back&at=cure")
	assert.Contains(t, said, "at cure, 360×")

	_, whole := shot("segments -at roll -size 760x460")
	_, own := shot("segments -at roll -size 760x460 -no-title", "-caption", "My words")
	_, none := shot("segments -at roll -size 760x460 -no-title -no-caption")
	assert.Contains(t, own, ">My words</text>")
	assert.Equal(t, strings.Count(own, "</text>")-1, strings.Count(none, "</text>"))
	assert.Greater(t, strings.Count(whole, "</text>"), strings.Count(own, "</text>"))
}

func TestShotReportsAFailedExpectation(t *testing.T) {
	dir := t.TempDir()
	lesson, image := filepath.Join(dir, "x.lesson"), filepath.Join(dir, "x.svg")
	require.NoError(t, os.WriteFile(lesson, []byte("lesson id=x screen=stage\nen: X\n\ncluster\n"+
		"topic t\nexpect t-0.leader=b7\nsay at=a\nen: A\n"), 0o666))
	var out, errs bytes.Buffer
	status := run([]string{"shot", lesson, "-o", image}, &out, &errs)
	assert.Equal(t, exitFailed, status, errs.String())
	assert.Contains(t, out.String(), "expectation failed: ")
	assert.Contains(t, out.String(), "x.lesson:6")
	assert.FileExists(t, image)
}
