package subject

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestACastAllowsWhomItNamesOrElseEveryone(t *testing.T) {
	assert.True(t, Names(nil).Allows("a") && Names{"a"}.Allows("a"))
	assert.False(t, Names{"a"}.Allows("b"))
}

func TestSubjectsAddUp(t *testing.T) {
	s := Subject{Clients: []string{"a"}}
	s.Add(&Subject{All: true, Clients: []string{"b", "a"}})
	s.Add(&Subject{})
	assert.Equal(t, Subject{All: true, Clients: []string{"a", "b"}}, s)
}
