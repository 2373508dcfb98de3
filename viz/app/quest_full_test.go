//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/check"
)

// TestAShorterStoryIsPlayed: a search in a lesson ends with the learner's own future, from the
// first line on, in which the same breaks; where the replicas agree it ends with the number of
// worlds.
func TestAShorterStoryIsPlayed(t *testing.T) {
	s := open(t, Options{})
	require.NoError(t, s.Do("lesson segments"))
	require.Error(t, s.Do("find"))
	require.Nil(t, s.Status().Quest, "segments has nothing to look for")
	require.NotEmpty(t, s.Status().Console.Error)
	require.NoError(t, s.Do("lesson deleted-comes-back"))
	home := s.run().Timeline.Len()
	require.NoError(t, s.Do("find"))
	runQuest(t, s, 0)
	st := s.Status()
	require.Nil(t, st.Quest)
	require.NotNil(t, st.Fork)
	assert.Less(t, s.run().Timeline.Len(), home)
	broken := check.All(s.run().World(s.run().Timeline.Len()))
	require.NotEmpty(t, broken)
	assert.Equal(t, check.SameTable, broken[0].Name)

	link := s.Status().Link
	other := open(t, Options{})
	require.NoError(t, other.OpenLink(link))
	assert.Equal(t, link, other.Status().Link)

	require.NoError(t, s.Do("future"))
	require.NoError(t, s.Do("variant coordinated"))
	require.NoError(t, s.Do("find"))
	runQuest(t, s, 3000)
	st = s.Status()
	assert.Nil(t, st.Fork)
	assert.Contains(t, st.QuestTitle, "3")
}
