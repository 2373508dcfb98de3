package chapters

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// moment is a stop of a lesson, which the numbers of a chapter are checked against.
type moment struct {
	world *world.World
	// labels are the texts of the wide figure, and commands those of the lesson up to the stop.
	labels, commands []string
}

// openMoment reads "LESSON STOP", followed by any keys of a link.
func openMoment(t *testing.T, place string) (m moment) {
	const width = 720
	words := strings.Fields(place)
	require.GreaterOrEqual(t, len(words), 2, "at LESSON STOP")
	text, err := os.ReadFile("../../assets/lessons/" + words[0] + ".lesson")
	require.NoError(t, err)
	s, err := app.New(app.Options{Lessons: []app.Source{{Name: words[0], Text: string(text)}},
		Texts: assets.Texts, Chrome: app.Plate, Motion: "none"})
	require.NoError(t, err)
	keys := append(words[2:], "lesson="+words[0], "at="+words[1], "ui=bare", "lang=en")
	require.NoError(t, s.OpenLink("#"+strings.Join(keys, "&")), place)
	run := s.History()
	require.Empty(t, run.Failed, place)
	i := slices.IndexFunc(run.Stops, func(stop lesson.Stop) bool { return stop.ID == words[1] })
	require.GreaterOrEqual(t, i, 0, "%s: no such stop", place)
	m.world = run.Timeline.World(run.Stops[i].Step)
	for _, entry := range run.Timeline.Journal().Lines {
		if entry.At < run.Stops[i].Step {
			m.commands = append(m.commands, oneLine(entry.Text))
		}
	}
	for _, op := range s.Frame(width, s.FigureHeight(width)).Ops {
		if op.Kind == draw.KindText {
			m.labels = append(m.labels, oneLine(op.Text))
		}
	}
	return m
}

// check requires the sources to give the numbers of a phrase, in order.
func (m moment) check(phrase, sources string) error {
	if strings.HasPrefix(sources, "quoted ") {
		return nil
	}
	var stated, computed []string
	for _, n := range numbersIn(phrase) {
		stated = append(stated, n.value)
	}
	for source := range strings.SplitSeq(sources, "; ") {
		text, err := m.read(source)
		if err != nil {
			return err
		}
		for _, n := range numbersIn(text) {
			computed = append(computed, n.value)
		}
	}
	if !slices.Equal(stated, computed) {
		return fmt.Errorf("the chapter says %v, but its sources give %v", stated, computed)
	}
	return nil
}

func (m moment) read(source string) (string, error) {
	switch kind, text, _ := strings.Cut(source, " "); kind {
	case "drawn":
		return quote(append(m.labels, strings.Join(m.labels, " ")), text) // a label may wrap
	case "command":
		return quote(m.commands, text)
	}
	return m.calculate(strings.Fields(source))
}

// quote requires a text to be in one of some lines, with its numbers whole.
func quote(lines []string, text string) (string, error) {
	for _, line := range lines {
		all := len(numbersIn(line))
		quoted := all - len(withoutPhrase(numbersIn(line), line, text))
		if strings.Contains(line, text) && quoted >= len(numbersIn(text)) {
			return text, nil
		}
	}
	return "", fmt.Errorf("%q is not in %q", text, lines)
}

// calculate works from left to right, in whole numbers.
func (m moment) calculate(words []string) (string, error) {
	if len(words)%2 == 0 || words[0][0] <= '9' && !strings.Contains(words[0], ".") {
		return "", errors.New("expected a fact or a config, and then pairs of operator and operand")
	}
	result, err := m.operand(words[0])
	for i := 1; i < len(words) && err == nil; i += 2 {
		var n int64
		n, err = m.operand(words[i+1])
		switch operator := words[i]; {
		case operator == "+":
			result += n
		case operator == "-":
			result -= n
		case operator == "*":
			result *= n
		case operator == "/" && n != 0:
			result /= n
		case err == nil:
			err = fmt.Errorf("cannot calculate %s %d", operator, n)
		}
	}
	return strconv.FormatInt(result, 10), err
}

func (m moment) operand(word string) (n int64, err error) {
	text := word
	switch kind, config, _ := strings.Cut(word, ":"); {
	case kind == "default":
		text = configDefault(config)
	case kind == "set":
		text = m.lastSetting(config)
	case strings.Contains(word, ".") && m.world != nil:
		text, err = lesson.Fact(m.world, word)
		if err != nil {
			return 0, err
		}
	}
	n, err = strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s is %q, not a number", word, text)
	}
	return n, nil
}

func configDefault(name string) string {
	topic, broker := log.DefaultConfig(), metadata.DefaultConfig()
	for _, get := range []func(string) (string, bool){producer.DefaultConfig().Get, topic.Get,
		broker.Get} {
		if value, ok := get(name); ok {
			return value
		}
	}
	return ""
}

// lastSetting is the value that the commands have last given to a config or an argument.
func (m moment) lastSetting(name string) (value string) {
	for word := range strings.FieldsSeq(strings.Join(m.commands, " ")) {
		if rest, ok := strings.CutPrefix(word, name+"="); ok {
			value = rest
		}
	}
	return value
}
