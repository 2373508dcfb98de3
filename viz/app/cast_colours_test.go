package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/explain/subject"
	"highwater/tests/support/suite"
	"highwater/text/cast"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// colouredRecord is a record that a frame draws in one of the colours of keys.
type colouredRecord struct {
	draw.Group
	key    string
	colour int
}

// keyColourOf returns the index of the key colour that an op is painted in, or -1.
func keyColourOf(op *draw.Op) int {
	for i := range subject.Grey + 1 {
		tint := theme.Light().Key(i)
		if op.Fill == tint.Fill || op.Fill == tint.Edge || op.Edge == tint.Edge {
			return i
		}
	}
	return -1
}

func colouredRecords(frame *draw.Frame) (records []colouredRecord) {
	seen := map[uint16]bool{}
	for i := range frame.Ops {
		op := &frame.Ops[i]
		group := frame.Groups[op.Group]
		if colour := keyColourOf(op); colour >= 0 && group.Role == draw.RoleRecord &&
			!seen[op.Group] {
			seen[op.Group] = true
			key, _, _ := strings.Cut(group.Say, " ")
			records = append(records, colouredRecord{group, key, colour})
		}
	}
	return records
}

func labelsOf(frame *draw.Frame) (labels []string) {
	for i := range frame.Ops {
		if op := &frame.Ops[i]; op.Kind == draw.KindText {
			labels = append(labels, strings.Join(strings.Fields(op.Text), " "))
		}
	}
	return labels
}

func checkColours(t *testing.T, frame *draw.Frame, where string) {
	for i := range frame.Ops {
		op := &frame.Ops[i]
		if colour := keyColourOf(op); colour >= 0 && colour < len(cast.Customers) {
			words := frame.Groups[op.Group].Say
			if words == "" { // an arrow or a sliver belongs to a record that is named elsewhere
				words = strings.Join(labelsOf(frame), " ")
			}
			words += op.Text
			assert.Contains(t, words, cast.Customers[colour], "%s: %s has a customer's colour",
				where, frame.Path(int(op.Group)))
		}
	}
	records := colouredRecords(frame)
	for i, record := range records {
		if own, isCustomer := cast.Colour(record.key); isCustomer {
			assert.Equal(t, own, record.colour, "%s: %s", where, record.Say)
		}
		for _, other := range records[:i] {
			if other.ID == record.ID && other.Box.X == record.Box.X && other.key != record.key &&
				subject.IsName(other.key) && subject.IsName(record.key) {
				assert.NotEqual(t, other.colour, record.colour, "%s: %s and %s share an offset",
					where, other.Say, record.Say)
			}
		}
	}
}

func TestInEveryLessonOnlyACustomerHasItsColourAndConflictsDiffer(t *testing.T) {
	s := open(t, Options{Lang: "en", Theme: "light", Motion: "none"})
	records := 0
	for _, name := range suite.Lessons() {
		do(t, s, "lesson "+name)
		for _, stop := range s.run().Stops {
			do(t, s, "seek stop="+stop.ID)
			frame := s.Frame(900, 560)
			checkColours(t, frame, name+"/"+stop.ID)
			records += len(colouredRecords(frame))
		}
	}
	assert.Greater(t, records, 100)
}

func TestAuthorsKeysDiffer(t *testing.T) {
	for _, keys := range [][]string{
		{"ant", "ape", "bee", "cat", "cow", "dog", "eel", "elk"},
		{"ant", "carol", "bee", "cat", "bob", "dog", "eel", "alice"},
	} {
		text := fmt.Sprintf("lesson id=own screen=replicas\nen: Own\n\ncluster\n\ntopic t\n\n"+
			"producer app\n\nproduce app t records=(%s=1)\n\nsay at=all focus=b1\nen: Written.\n",
			strings.Join(keys, "=1, "))
		s, err := New(Options{Lessons: []Source{{Name: "own.lesson", Text: text}},
			Texts: assets.Texts, Theme: "light"})
		require.NoError(t, err)
		frame := s.Frame(1440, 700)
		used := map[int]bool{}
		for _, record := range colouredRecords(frame) {
			used[record.colour] = true
		}
		assert.Len(t, used, len(keys), keys)
	}
}

func TestEightKeysDifferThoughFillersFollow(t *testing.T) {
	s := builtinLesson(t, "compaction")
	require.NoError(t, s.OpenLink("#lesson=compaction&variant=article&at=count-34&theme=light"))
	used := map[int]bool{}
	for _, record := range colouredRecords(s.Frame(900, 560)) {
		used[record.colour] = true
	}
	assert.Len(t, used, 8)
}

func TestConflictingRecordsOfOneSiteDifferUnderAnyNames(t *testing.T) {
	for _, names := range [][2]string{{"bob", "carol"}, {"old", "new"}} {
		s := builtinLesson(t, "unclean-source")
		require.NoError(t, s.OpenLink(fmt.Sprintf(
			"#lesson=unclean-source&at=elected&theme=light&rename=bob=%s,carol=%s",
			names[0], names[1])))
		records := colouredRecords(s.Frame(900, 560))
		var colours []int
		for _, name := range names {
			i := slices.IndexFunc(records, func(r colouredRecord) bool { return r.key == name })
			require.GreaterOrEqual(t, i, 0, name)
			colours = append(colours, records[i].colour)
		}
		assert.NotEqual(t, colours[0], colours[1], names)
	}
}

func TestCaptionsColourCustomersAsPicturesDo(t *testing.T) {
	s := open(t, Options{Lang: "en", Theme: "light"})
	require.NoError(t, s.OpenLink("#lesson=sandbox&variant=compaction-bug"))
	assert.Equal(t, [][2]string{{"carol", theme.Light().Key(2).Edge.String()}},
		s.Status().KeyColours)
}
