//go:build full

package site

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheAddressOfAGoneNameLeadsToItsSuccessor(t *testing.T) {
	b := bundledBuilder(t, Content{Lang: "en",
		Lessons: []string{"leader-change", "diverged-logs", "tiers", "machine-storage"}})
	b.address = testAddress
	s, err := b.firstBuild()
	require.NoError(t, err)
	body := func(name string) string {
		f, err := s.find("en/" + name)
		require.NoError(t, err)
		require.NotNil(t, f, name)
		return string(f.body)
	}
	for gone, now := range map[string]string{
		"tiers/copied.svg":           "tiers/uploaded.svg",
		"tiers/copied.far.svg":       "tiers/uploaded.svg",
		"leader-change/cut.svg":      "diverged-logs/truncated.svg",
		"machine-storage/free.svg":   "machine-cleanup/free.svg",
		"machine-storage/index.html": "machine-cleanup/index.html",
	} {
		assert.Equal(t, body(now), body(gone), gone)
	}
	assert.Contains(t, body("leader-change/cut/index.html"),
		"url=../../diverged-logs/#at=truncated")
	assert.Contains(t, body("tiers/stills.js"), `["uploaded","copied"]`)
}
