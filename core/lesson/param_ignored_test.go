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
				values := l.param(name).Values
				first := commandsWith(t, l, v.ID, Setting{Name: name, Value: values[0]})
				obeys := slices.ContainsFunc(values[1:], func(value string) bool {
					other := commandsWith(t, l, v.ID, Setting{Name: name, Value: value})
					return !slices.Equal(first, other)
				})
				assert.Equal(t, !obeys, l.Ignores(v.ID, name), "variant %s, %s", v.ID, name)
			}
		}
	})
}

// commandsWith lists the commands that a variant is sure to give with a reader's value.
func commandsWith(t *testing.T, l *Lesson, variant string, own Setting) (commands []string) {
	set, err := l.Settings(variant, []Setting{own})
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
