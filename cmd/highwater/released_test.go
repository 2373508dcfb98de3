package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/released"
	"highwater/viz/app"
)

func TestReleasedLinks(t *testing.T) {
	for _, link := range released.Links(t) {
		t.Run(link.Name, func(t *testing.T) {
			s, err := openLink("https://example.org/hw/"+link.Link, app.Canvas, nil)
			require.NoError(t, err)
			link.Check(t, s.Status())
			require.NoError(t, s.OpenLink(s.Link()), "shared again in today's format")
			link.Check(t, s.Status())
		})
	}
}

func TestReleasedFlags(t *testing.T) {
	type command struct {
		Command      string
		Flags, Names []string
	}
	for _, c := range released.Read[command](t, "commands.json") {
		status, help, _ := runWith("help", c.Command)
		assert.Zero(t, status, c.Command)
		assert.Subset(t, regexp.MustCompile(`[\w-]+`).FindAllString(help, -1),
			slices.Concat(c.Flags, c.Names), c.Command)
	}
}

func TestReleasedLessonFiles(t *testing.T) {
	files, err := filepath.Glob(released.Dir + "/lessons-v1/*.lesson")
	require.NoError(t, err)
	require.Len(t, files, 10)
	for _, file := range files {
		status, out, errs := runWith("run", file)
		assert.Zero(t, status, "%s: %s", file, errs)
		assert.Contains(t, stopsIn(out), "free", file)
	}
}

func TestReleasedInvocations(t *testing.T) {
	type invocation struct {
		Args, JSON, File, Has string
		Exit                  int
		Stops                 []string
	}
	all, outDir := released.Read[invocation](t, "runs.json"), t.TempDir()
	t.Chdir(released.Dir)
	for _, want := range all {
		args := strings.Fields(want.Args)
		for i := range args {
			args[i] = strings.Replace(args[i], "OUT", outDir, 1)
		}
		status, out, errs := runWith(args...)
		require.Equal(t, want.Exit, status, "%s: %s", want.Args, errs)
		switch {
		case want.JSON != "":
			old, err := os.ReadFile(want.JSON)
			require.NoError(t, err)
			assert.Empty(t, jsonBreaks(decodeAll(t, string(old)), decodeAll(t, out), ""), want.Args)
		case want.Stops != nil:
			assert.Equal(t, want.Stops, stopsIn(out), want.Args)
		case want.File != "":
			written, err := os.ReadFile(filepath.Join(outDir, want.File))
			require.NoError(t, err)
			assert.True(t, strings.Contains(string(written), want.Has), want.Args)
		}
	}
}

func TestReleasedJSONComparisonCanFail(t *testing.T) {
	old := decodeAll(t, `{"leo": 3, "text": "a", "findings": [{"kind": "gap"}]}`)
	for text, breaks := range map[string]int{
		`{"leo": 3, "text": "b", "findings": [{"kind": "new"}, {"kind": "gap"}], "more": 1}`: 0,
		`{"leo": 4, "text": 1, "findings": []}`:                                              3,
		`{}`:                                                                                 3,
	} {
		assert.Len(t, jsonBreaks(old, decodeAll(t, text), ""), breaks, text)
	}
}

func stopsIn(trace string) []string {
	stops := []string{}
	for _, m := range regexp.MustCompile(`(?m)^-- ([\w-]+):`).FindAllStringSubmatch(trace, -1) {
		stops = append(stops, m[1])
	}
	return stops
}

func decodeAll(t *testing.T, text string) []any {
	var values []any
	for d := json.NewDecoder(strings.NewReader(text)); d.More(); {
		var v any
		require.NoError(t, d.Decode(&v))
		values = append(values, v)
	}
	return values
}

var (
	proseField  = regexp.MustCompile(`\.(what|kafka|text|says|causes|look|scene|lesson|stop)$`)
	growingList = regexp.MustCompile(`\.(findings|checks|changes)$`)
)

// jsonBreaks lists the changes that could break a script. New fields and new wording cannot.
func jsonBreaks(old, current any, path string) (breaks []string) {
	changed := []string{fmt.Sprintf("%s: was %v, is %v", path, old, current)}
	if reflect.TypeOf(old) != reflect.TypeOf(current) {
		return changed
	}
	switch old := old.(type) {
	case map[string]any:
		for key, value := range old {
			if now, ok := current.(map[string]any)[key]; ok {
				breaks = append(breaks, jsonBreaks(value, now, path+"."+key)...)
			} else {
				breaks = append(breaks, path+"."+key+" is missing")
			}
		}
	case []any:
		list, mayGrow := current.([]any), growingList.MatchString(path)
		if proseField.MatchString(path) {
			return nil
		}
		if !mayGrow && len(list) != len(old) {
			return changed
		}
		for i, item := range old {
			matches := func(v any) bool { return jsonBreaks(item, v, path+"[]") == nil }
			if !mayGrow {
				breaks = append(breaks, jsonBreaks(item, list[i], path+"[]")...)
			} else if !slices.ContainsFunc(list, matches) {
				return changed
			}
		}
	default:
		if _, isText := old.(string); old != current && (!isText || !proseField.MatchString(path)) {
			return changed
		}
	}
	return breaks
}
