package published

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/lesson"
)

// Version is the number of the next release. Links to a reader's own history carry it.
const Version = 15

// firstWithOffsetExpiry is the first version in which committed offsets expire by default. That
// adds steps to a history, and the links of earlier versions count steps.
const firstWithOffsetExpiry = 6

// LastWithColdDrill is the last version whose drills began without a warm-up. The commands of a
// drill are not in its lesson's file, so no kept file has them.
const LastWithColdDrill = 7

// FirstWithScenes is the first version whose lessons had scenes. From it on, every kept file serves
// the names that later ones lack; before it, only the one that a lesson's rewrites= names.
const FirstWithScenes = 7

// LastWithoutDecisions is the last version whose figures never waited for a move or a button.
const LastWithoutDecisions = 7

// FirstWithGames is the first version whose links held a machine's game. They named no version.
const FirstWithGames = 9

// keptName is the Name of a kept lesson.
const keptName = "version %d of %s"

// Serving returns the version of the file that serves the links of a version: that of a kept file,
// or Version for today's.
func Serving(id string, version int) int {
	for ; version < Version; version++ {
		if isKept(id, version) {
			return version
		}
	}
	return Version
}

// ServingAny is Serving for several versions. It keeps their order, and lists no file twice.
func ServingAny(id string, versions ...int) []int {
	var files []int
	for _, version := range versions {
		files = append(files, Serving(id, version))
	}
	return slices.Compact(files)
}

// Lesson reads a kept file. In a browser, it downloads it.
func Lesson(id string, version int) (*lesson.Lesson, error) {
	name := fmt.Sprintf(keptName, version, id)
	text, err := read(id, version)
	if err != nil {
		return nil, fmt.Errorf("cannot load %s: %w", name, err)
	}
	l, err := lesson.Parse(name, text)
	if err != nil {
		return nil, err
	}
	l.KeepOffsets = version < firstWithOffsetExpiry
	return l, nil
}

// VersionOf returns the version of a kept lesson or a cold drill, and Version for any other.
func VersionOf(l *lesson.Lesson) int {
	if l.ColdDrill {
		return LastWithColdDrill
	}
	if !strings.HasSuffix(l.Name, l.ID) { // every link asks, and scanning is slow
		return Version
	}
	var version int
	var id string
	if _, err := fmt.Sscanf(l.Name, keptName, &version, &id); err != nil || id != l.ID {
		return Version
	}
	return version
}

// IDOf returns the ID of a built-in or kept lesson, from the name of its source.
func IDOf(name string) (id string) {
	if _, err := fmt.Sscanf(name, keptName, new(int), &id); err == nil {
		return id
	}
	return strings.TrimSuffix(name, ".lesson")
}

// fileName names a kept file in a site, and in the result of Unpack.
func fileName(id string, version int) string { return fmt.Sprintf("%d/%s.lesson", version, id) }
