package layers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const fiveRecords = "producer p; produce p t key=k%d count=5 every=1s; wait 1s"

func TestARollIsDrawnOnEveryReplica(t *testing.T) {
	const files = `
    "segment.bytes = 200 B"
    segment 0 "rolled segment" "140 B" "offset 0–1" 140 B [0 k0] [1 k1]
    segment 2 "rolled segment" "140 B" "offset 2–3" 140 B [2 k2] [3 k3]
    segment 4 "active segment" "70 B" "offset 4" 70 B [4 k4]
`
	model := plainSpaces(modelAfter(t, "cluster brokers=3; "+
		"topic t replicas=3 internal.segment.bytes=200; "+fiveRecords,
		partSegments, "byte-scale", "size-limit", "sizes"))
	assert.Equal(t, 3, strings.Count(model, files), model)
}

func TestAnAlteredSettingStandsOnce(t *testing.T) {
	model := plainSpaces(modelAfter(t, "cluster; topic t retention.ms=3600000; "+
		"alter t retention.ms=7200000; "+fiveRecords, partSegments, "sizes", partConfigs))
	assert.Equal(t, 1, strings.Count(model, "retention.ms="), model)
	assert.Contains(t, model, "retention.ms=2 h")
}

func TestRecordsBelowTheLogStartAreGoneThoughTheirFileStays(t *testing.T) {
	model := modelAfter(t, "cluster; topic t; "+fiveRecords+"; delete-records t before=2",
		partSegments, "sizes")
	assert.Contains(t, model, "t-0: [2 k2] [3 k3]")
	assert.Contains(t, model, `line 2 "log start offset 2"`)
	assert.Contains(t, plainSpaces(model), `segment 0 "active segment" "350 B"`)
}

func TestRemoteStorageIsOneMoreHolderOfALog(t *testing.T) {
	model := modelAfter(t, "cluster remote.log.storage.system.enable=true; "+
		"topic t remote.storage.enable=true segment.ms=3600000 local.retention.ms=7200000; "+
		"producer p; produce p t records=(a=1); wait 2h; produce p t records=(b=2); wait 1h",
		partSegments, "sizes")
	local, remote, isTiered := strings.Cut(model, "Remote storage")
	assert.True(t, isTiered, model)
	assert.NotContains(t, local, "[0 a 1]")
	assert.Contains(t, local, "[1 b 2]")
	assert.Contains(t, remote, "[0 a 1]")
}

var plainSpaces = strings.NewReplacer("\u00a0", " ", "\u202f", " ", `\u00a0`, " ").Replace
