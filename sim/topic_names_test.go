package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
)

func TestTopicNamesCollide(t *testing.T) {
	play := func(commands ...string) error {
		text := "lesson id=n screen=replicas\nru: Имена\nen: Names\n----\n\ncluster\n----\n"
		for _, command := range commands {
			text += "\n" + command + "\n----\n"
		}
		l, err := lesson.Parse("names.txt", []byte(text))
		require.NoError(t, err)
		_, err = l.Play("", nil)
		return err
	}
	require.ErrorContains(t, play("topic a.b", "topic a_b"), `collides with existing topic "a.b"`)
	require.ErrorContains(t, play("topic a_b.c", "topic a.b_c"), `existing topic "a_b.c"`)
	require.NoError(t, play("topic a.b", "topic a-b", "topic ab"))
	require.NoError(t, play("topic a.b", "delete-topic a.b", "topic a_b"))
}
