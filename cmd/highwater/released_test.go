//go:build full

package main

import (
	"cmp"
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

	"highwater/book/link"
	"highwater/tests/support/released"
	"highwater/viz/app"
)

func TestReleasedLinks(t *testing.T) {
	for _, link := range released.Links(t) {
		t.Run(link.Name, func(t *testing.T) {
			s, err := newSession(link.File, app.Canvas)
			require.NoError(t, err)
			address, err := parseLink("https://example.org/hw/" + link.Link)
			require.NoError(t, err)
			require.NoError(t, followLink(s, address, nil))
			again := s.Link()
			link.CheckSession(t, s)
			require.NoError(t, s.OpenLink(again), "shared again in today's format")
			link.CheckSession(t, s)
		})
	}
}

// These keys and values are published, but no recorded link has them.
func TestReleasedLinkKeys(t *testing.T) {
	status := func(link string) app.Status {
		s, err := readLink(link)
		require.NoError(t, err)
		return s.Status()
	}
	got := status("#lesson=segments&at=~2&theme=contrast&speed=2")
	assert.Equal(t, []any{2, "contrast", 2.0}, []any{got.Step, got.Theme, got.Speed})

	links := released.Links(t)
	i := slices.IndexFunc(links, func(l released.Link) bool { return l.Name == "group-task" })
	assert.Equal(t, 7, status(links[i].Link+"&at=removed-stop&step=7").Step)

	got = status("#lesson=deleted-comes-back&route=compaction-bug&opening=on&at=back")
	assert.Contains(t, got.Link, "&route=compaction-bug&")
	assert.Equal(t, "back", got.Stop)
	assert.NotNil(t, got.Slider, "an opening's link still has its handle")

	i = slices.IndexFunc(links, func(l released.Link) bool {
		return strings.Contains(l.Link, "variant=challenge-loss&j=")
	})
	require.GreaterOrEqual(t, i, 0)
	assert.Contains(t, status(links[i].Link+"&again=acks%3Dall&guess=on").Link,
		"&again=acks%3Dall&guess=on")
}

// An audit needs a cluster, so this test reads the declarations behind its JSON.
func TestReleasedAuditFields(t *testing.T) {
	type output struct{ Fields, Values []string }
	want := released.Read[output](t, "fields.json", released.Dir3425614a)[0]
	assert.Subset(t, jsonNames(reflect.TypeFor[auditResult]()), want.Fields)

	files, err := filepath.Glob("../../ops/clusteraudit/*.go")
	require.NoError(t, err)
	var constants []string
	for _, file := range files {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, m := range regexp.MustCompile(` = "(.+)"`).FindAllSubmatch(source, -1) {
			if !strings.HasSuffix(file, "_test.go") {
				constants = append(constants, string(m[1]))
			}
		}
	}
	assert.Subset(t, constants, want.Values)
}

func TestReleasedSandboxFields(t *testing.T) {
	type output struct{ Fields []string }
	want := released.Read[output](t, "fields.json", released.DirBc47ebae)[0]
	assert.Subset(t, jsonNames(reflect.TypeFor[jsonLayout]()), want.Fields)
}

// jsonNames lists the field names of a type's JSON form, at any depth.
func jsonNames(of reflect.Type) (names []string) {
	switch of.Kind() {
	case reflect.Slice, reflect.Pointer:
		return jsonNames(of.Elem())
	case reflect.Struct:
		for _, field := range reflect.VisibleFields(of) {
			if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
				names = append(append(names, name), jsonNames(field.Type)...)
			}
		}
	}
	return names
}

func TestReleasedFlags(t *testing.T) {
	type command struct {
		Command      string
		Flags, Names []string
	}
	for _, c := range released.Read[command](t, "commands.json", released.Dirs...) {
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

// writtenInstead has what a file holds in the place of a released row's text, by the file and that
// text. CHANGELOG.md explains each.
var writtenInstead = map[[2]string]string{
	{"storage.md", "plays: through"}: "moments: ",
}

func checkInvocations(t *testing.T, dir string) {
	type invocation struct {
		Args, JSON, Shape, File, Has string
		Exit                         int
		Stops                        []string
	}
	all, outDir := released.Read[invocation](t, "runs.json", dir), t.TempDir()
	t.Chdir(dir)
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
		case want.Shape != "":
			assert.Subset(t, jsonShape(decodeAll(t, out)[0], ""),
				released.Read[string](t, want.Shape, "."), want.Args)
		case want.Stops != nil:
			assert.Equal(t, want.Stops, stopsIn(out), want.Args)
		case want.File != "":
			written, err := os.ReadFile(filepath.Join(outDir, want.File))
			require.NoError(t, err)
			has := cmp.Or(writtenInstead[[2]string{want.File, want.Has}], want.Has)
			assert.True(t, strings.Contains(string(written), has), want.Args)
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
	proseField = regexp.MustCompile(`\.(what|kafka|text|says|causes|look|scene|lesson|stop|` +
		`operation|related|link|warning|error)$`)
	growingList = regexp.MustCompile(`\.(findings|checks|changes|used|notes|numbers)$`)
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
			now, ok := current.(map[string]any)[key]
			if key == "kafka" && old["kafkaAssumed"] != nil {
				key = "kafka (the version)" // elsewhere, this field quotes Kafka's messages
			}
			if ok {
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

// Every name that a release had leads to a place in today's book, in the player and in a figure.
func TestReleasedNames(t *testing.T) {
	byLesson := map[string][]link.Link{}
	for _, row := range released.Read[released.Lesson](t, "names.json", released.Dirs...) {
		byLesson[row.Lesson] = append(byLesson[row.Lesson], linksToNames(row)...)
	}
	for id, links := range byLesson {
		t.Run(id, func(t *testing.T) {
			s, tried := sandboxSession(t, ""), map[string]bool{}
			for _, l := range links {
				if !tried[l.String()] {
					assert.NoError(t, s.OpenLink(l.With("ui", "player").String()), l.String())
					assert.NoError(t, s.OpenLink(l.With("ui", "bare").String()), l.String())
				}
				tried[l.String()] = true
			}
		})
	}
}

func linksToNames(row released.Lesson) (links []link.Link) {
	for _, variant := range append([]string{""}, row.Variants...) {
		for _, stop := range slices.Concat(row.Stops, row.Former) {
			links = append(links, link.To(row.Lesson).With("variant", variant).With("at", stop))
		}
	}
	for name, values := range row.Params {
		for _, value := range values {
			links = append(links, link.To(row.Lesson).With("set."+name, value))
		}
	}
	return links
}

func TestReleasedInvocations(t *testing.T) {
	for _, dir := range released.Dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) { checkInvocations(t, dir) })
	}
}
