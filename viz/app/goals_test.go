package app

import (
	"testing"

	"highwater/viz/app/tasks"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// reopenLink opens the session's link in a copy of it, which reuses the lessons already played.
func reopenLink(t require.TestingT, s *Session) *Session {
	other := *s
	other.progress = tasks.Progress{}
	require.Empty(t, other.OpenLink(s.Link()))
	return &other
}

func TestTaskIsJudgedByTheStateAndNotByTheCommand(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson committed-becomes-aborted", "seek stop=free")
	choose(t, s, "accounts-0/b3/6", "delete-key")
	assert.False(t, s.solved(), "dave is not the key that came back")
	choose(t, s, "accounts-0/b3/0", "delete-key")
	assert.True(t, s.solved())
	do(t, s, "seek stop=free")
	assert.False(t, s.solved(), "rewound")
}
