package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func sandboxAlone(t *testing.T) (s *Session, all []Source) {
	all = sources(t)
	own := slices.IndexFunc(all, func(src Source) bool { return src.Name == "sandbox.lesson" })
	s, err := New(Options{Lessons: all[own : own+1], Texts: assets.Texts, Sandbox: true})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#lesson=lines"))
	return s, all
}

func TestOnlyAnotherLessonOrLanguageLeadsBeyondTheSandbox(t *testing.T) {
	s, _ := sandboxAlone(t)
	for input, leads := range map[string]bool{
		"kill b1": false, "lang en": false, "lesson sandbox": false, "nonsense (": false,
		"#lesson=lines&example=retry&lang=en": false, "link #lesson=sandbox&variant=drill": false,

		"lang ru": true, "do lang ru": true, "lesson compaction": true, "#lang=ru": true,
		"link #lesson=compaction": true, "#lesson=lines&of=compaction": true, "#route=basics": true,
	} {
		assert.Equal(t, leads, s.LeadsBeyond(input), input)
	}
}

func TestACompletedSessionKeepsItsMomentAndItsUndo(t *testing.T) {
	s, all := sandboxAlone(t)
	require.NoError(t, s.Do("kill b1"))
	before := s.Status()
	require.NoError(t, s.Complete(all, assets.Texts))
	assert.Equal(t, before.Link, s.Status().Link)
	assert.True(t, s.Status().CanUndo)
	require.NoError(t, s.Do("lesson compaction"))
	assert.NotNil(t, s.Status().Route)
}
