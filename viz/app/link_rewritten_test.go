package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

// Version 6 has the stops setting, written, passed, guess and left, and the producer app.
const rewrittenPolicies = `lesson id=policies screen=stage rewrites=6
en: Policies

cluster
topic carts
producer shop

scene story
say at=setting
en: Empty.

produce shop carts key=alice
say at=written
en: One.

produce shop carts key=alice
say at=left
en: Two.

say at=added
en: Still two.
`

func openRewritten(t *testing.T) *Session {
	s, err := New(Options{Lessons: []Source{{Name: "policies", Text: rewrittenPolicies}},
		Texts: assets.Texts, Chrome: Canvas, Motion: "none"})
	require.NoError(t, err)
	return s
}

func TestALinkOpensTheReleasedFileForWhatOnlyThatHas(t *testing.T) {
	for keys, released := range map[string]bool{
		"at=written":                    false,
		"at=added":                      false,
		"at=written~1&v=7":              false,
		"rename=alice=K":                false,
		"ui=bare&at=written":            false,
		"ui=bare&scene=story":           false,
		"ui=bare&from=written&to=added": false,

		"at=passed":                         true,
		"at=written~1":                      true,
		"at=written&v=6":                    true,
		"variant=compact":                   true,
		"compare=compact":                   true,
		"set.retain=259200000":              true,
		"rename=app=web":                    true,
		"rename=alice=shop":                 true,
		"ui=bare":                           true,
		"ui=bare&at=left":                   true,
		"ui=bare&from=written&to=left":      true,
		"ui=bare&at=written&control=retain": true,
	} {
		s := openRewritten(t)
		require.NoError(t, s.OpenLink("#lesson=policies&"+keys), keys)
		assert.Equal(t, released, isKept(s.run().Lesson), keys)
		do(t, s, "seek stop=written")
		require.NoError(t, s.OpenLink(s.Link()), keys)
		assert.Equal(t, released, isKept(s.run().Lesson), "shared again: %s", keys)
	}
}

func TestACommandOpensTheReleasedFileForWhatOnlyThatHas(t *testing.T) {
	for command, stop := range map[string]string{"seek stop=passed": "passed",
		"variant both": "written", "set retain=259200000": "written",
		"produce app carts": "written"} {
		s := openRewritten(t)
		do(t, s, "seek stop=written", command)
		assert.True(t, isKept(s.run().Lesson), command)
		assert.Equal(t, stop, s.Status().Stop, command)
	}
	for _, mistake := range []string{"seek stop=none", "variant none", "produce none carts"} {
		s := openRewritten(t)
		assert.Error(t, s.Do(mistake))
		assert.False(t, isKept(s.run().Lesson), mistake)
	}
}
