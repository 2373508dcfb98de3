package migrate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASceneHasTheNamesOfItsPredecessors(t *testing.T) {
	for scene, former := range map[string][]string{
		"basics-partitions/shared-work": {"basics-partitions/sharing", "basics-partitions/keys"},
		"diverged-logs/parting":         {"leader-change/truncation"},
		"blocked-consumer/on-call":      {"stuck-lso/frozen"},
		"basics/log":                    nil,
	} {
		assert.Equal(t, append([]string{scene}, former...), NamesOfScene(scene))
	}
}
