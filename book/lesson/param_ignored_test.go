package lesson

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEveryVariantObeysAParameterOrSaysThatItDoesNot(t *testing.T) {
	eachLesson(t, func(t *testing.T, l *Lesson) {
		for _, v := range l.Variants {
			for _, name := range l.changeable() {
				obeys := obeysParameter(t, l, v.ID, name)
				assert.Equal(t, !obeys, l.Ignores(v.ID, name), "variant %s, %s", v.ID, name)
			}
		}
	})
}

// obeysParameter reports whether a parameter changes a variant's commands, alone or once the reader
// has set another one.
func obeysParameter(t *testing.T, l *Lesson, variant, name string) bool {
	choices := [][]Setting{nil}
	for _, other := range l.changeable() {
		for _, value := range l.param(other).Values {
			if other != name {
				choices = append(choices, []Setting{{Name: other, Value: value}})
			}
		}
	}
	values := l.param(name).Values
	return slices.ContainsFunc(choices, func(chosen []Setting) bool {
		with := func(value string) []string {
			return commandsWith(t, l, variant, append(chosen, Setting{Name: name, Value: value}))
		}
		first := with(values[0])
		return slices.ContainsFunc(values[1:],
			func(value string) bool { return !slices.Equal(first, with(value)) })
	})
}

// commandsWith lists the commands that a variant is sure to give with a reader's values.
func commandsWith(t *testing.T, l *Lesson, variant string, own []Setting) (commands []string) {
	set, err := l.Settings(variant, own)
	require.NoError(t, err)
	for _, b := range l.Blocks {
		if b.isCommand() && b.given(l.assuming(set, false)) {
			text, err := l.fill(b.Text, set)
			require.NoError(t, err)
			commands = append(commands, text)
		}
	}
	return commands
}
