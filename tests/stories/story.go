package main

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/world"
	"highwater/viz/app"
)

// separator stands between the columns of a row.
const separator = " | "

// storyAt opens a figure, and returns its stops, its control, its moves and its numbers.
func storyAt(s *app.Session, keys string) (string, error) {
	if err := s.OpenLink("#ui=bare&" + keys); err != nil {
		return "", err
	}
	run, figure := s.History(), s.Status().Figure
	var stops, moves, numbers []string
	var began api.Time
	for _, stop := range run.Stops {
		if !slices.Contains(figure.Stops, stop.ID) && !run.Lesson.IsMachine() {
			continue
		}
		w := run.Timeline.World(stop.Step)
		began = cmp.Or(began, w.Now)
		stops = append(stops, stop.ID)
		moves = append(moves, movesAt(&stop)...)
		numbers = append(numbers, fmt.Sprintf("%ds %s", api.Span(w.Now-began)/api.Second,
			logsIn(w, stop.Scene.Cast.Topics)))
	}
	if run.Lesson.IsMachine() {
		numbers = append(numbers, commandsOf(run))
	}
	return strings.Join([]string{strings.Join(stops, " "), controlOf(figure.Control),
		cmp.Or(strings.Join(moves, " "), "-"), strings.Join(numbers, ", ")}, separator), nil
}

// controlOf lists the values with the tones of their outcomes. A star marks the one in effect.
func controlOf(control *app.FigureControl) string {
	if control == nil {
		return "-"
	}
	text := control.Name
	for _, position := range control.Positions {
		_, value, _ := strings.Cut(position.Line, "=")
		isChosen := func(c app.Choice) bool { return c.On && c.Line == position.Line }
		if slices.ContainsFunc(control.Choices, isChosen) {
			value += "*"
		}
		text += " " + strings.TrimSuffix(value+":"+position.Tone, ":")
	}
	return text
}

// movesAt lists a stop's moves, and its tasks or dares with theirs.
func movesAt(stop *lesson.Stop) (names []string) {
	for _, move := range stop.Moves {
		if !move.Optional { // a published block does not wait for it
			names = append(names, stop.ID+"/"+move.ID)
		}
	}
	for _, task := range stop.Tasks {
		names = append(names, "task:"+task.ID)
		for _, move := range task.Moves {
			names = append(names, move.ID)
		}
	}
	return names
}

// logsIn sums up the replicas of some topics, or of all: RECORDS HELD/END OFFSETS.
func logsIn(w *world.World, topics []string) string {
	var held, ends int64
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			name := w.Topics()[r.Topic].Name
			if strings.HasPrefix(name, "__") || len(topics) > 0 && !slices.Contains(topics, name) {
				continue
			}
			ends += r.Log.EndOffset
			for _, segment := range r.Log.Segments {
				for _, batch := range segment.Batches {
					held += int64(batch.Count)
				}
			}
		}
	}
	return fmt.Sprintf("%d/%d", held, ends)
}

// commandsOf is a checksum of a machine's setup and moves, from which all its numbers follow.
func commandsOf(run *lesson.Run) string {
	sum := sha256.New()
	for _, entry := range run.Timeline.Journal().Lines {
		fmt.Fprintln(sum, entry.Text)
	}
	for _, move := range run.Stops[0].Moves {
		fmt.Fprintln(sum, move.Commands)
	}
	return fmt.Sprintf("commands %.4x", sum.Sum(nil))
}
