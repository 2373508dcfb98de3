package site

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const outsideList = "testdata/outside-packages.txt"

// listedPackages returns the outside packages of each program.
func listedPackages(t *testing.T) map[string][]string {
	text, err := os.ReadFile(outsideList)
	require.NoError(t, err)
	listed := map[string][]string{}
	for _, paragraph := range strings.Split(string(text), "\n\n")[1:] {
		programs, packages, found := strings.Cut(paragraph, ":")
		require.True(t, found, "no programs in %q", paragraph)
		for name := range strings.FieldsSeq(programs) {
			listed[name] = append(listed[name], strings.Fields(packages)...)
		}
	}
	return listed
}

// notOutside matches our packages, and a library's internal ones, which come with the library.
var notOutside = regexp.MustCompile(`^highwater/|/internal(/|$)`)

func importedPackages(t *testing.T, place checkout, name string) []string {
	list := exec.Command(place.tool, "list", "-deps", "-tags="+builds[name].tags,
		"-json=Dir,Standard,Imports", builds[name].command)
	list.Dir = place.root
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	output, err := list.Output()
	require.NoError(t, err, name)
	var paths []string
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var listed struct {
			Dir      string
			Standard bool
			Imports  []string
		}
		require.NoError(t, decoder.Decode(&listed))
		if listed.Standard {
			continue
		}
		_, err := os.ReadDir(listed.Dir) // or else Go's test cache would miss a change there
		require.NoError(t, err)
		paths = append(paths, listed.Imports...)
	}
	slices.Sort(paths)
	return slices.DeleteFunc(slices.Compact(paths), notOutside.MatchString)
}

func without(list, others []string) []string {
	return slices.DeleteFunc(slices.Clone(list),
		func(item string) bool { return slices.Contains(others, item) })
}

func TestEachProgramImportsOnlyTheOutsidePackagesOnItsList(t *testing.T) {
	place, err := findCheckout()
	require.NoError(t, err)
	listed := listedPackages(t)
	require.Equal(t, slices.Sorted(maps.Keys(builds)), slices.Sorted(maps.Keys(listed)))
	for name, allowed := range listed {
		imported := importedPackages(t, place, name)
		assert.Empty(t, without(imported, allowed), "%s imports what %s lacks", name, outsideList)
		assert.Empty(t, without(allowed, imported), "%s has no need of these in %s", name,
			outsideList)
	}
}
