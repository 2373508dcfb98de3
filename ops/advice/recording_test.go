package advice

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// recording is what tests/record/procedures wrote of one run of rebuild-replica.
func recording(t *testing.T, situation string) string {
	text, err := os.ReadFile("testdata/rebuild-replica." + situation + ".txt")
	require.NoError(t, err, "record it: go run ./tests/record/procedures %s", situation)
	require.Contains(t, string(text), situation+" on Kafka "+Release)
	return strings.ReplaceAll(string(text), "\r", "")
}

func TestThePrintedCommandsAreTheRecordedOnes(t *testing.T) {
	p := Find("rebuild-replica")
	var printed []string
	for _, step := range slices.Concat(p.Checks, p.Steps, p.Proofs) {
		printed = append(printed, step.Commands...)
	}
	command := regexp.MustCompile(`(?m)^\$ (.*)`)
	for _, situation := range []string{"met", "broken", "compacted"} {
		var recorded []string
		for _, found := range command.FindAllStringSubmatch(recording(t, situation), -1) {
			recorded = append(recorded, found[1])
		}
		// A check may be repeated by another login.
		assert.Equal(t, printed, slices.Compact(recorded), situation)
	}
}

func TestARebuildWhoseChecksHoldLosesAndRevivesNothing(t *testing.T) {
	for _, situation := range []string{"met", "compacted"} {
		text := recording(t, situation)
		assert.NotRegexp(t, `\n(check|proof) \S+ fails`, text)
		assert.Regexp(t, `(?s)proof equal.*is the leader\.\n`+
			`working producer=true transactions=true group=true\n.*auto.offset.reset=latest\.\n`+
			`traffic [1-9]\d* written, 0 lost, 0 skipped by the group\n`+
			`result orders: 0 of [1-9]\d* lost, 0 of`, text)
	}
}

func TestAReassignmentDropsTheCheckpointThatRevivesKeys(t *testing.T) {
	text := recording(t, "compacted")
	assert.Regexp(t, `cleaned orders: [1-9].*\n.*\nstep remove\n`, text)
	assert.Regexp(t, `cleaned orders: 0 .*\n.*\nstep add\n`, text)
	assert.Regexp(t, `result orders: .*, 0 of 100 deleted keys back`, text)
	assert.Regexp(t, `result control: .*, 100 of 100 deleted keys back`, text)
}

func TestACheckCatchesTheRunThatLosesRecords(t *testing.T) {
	assert.Regexp(t, `(?s)\ncheck intact fails.*result orders: [1-9]`, recording(t, "broken"))
}

func TestNoCheckPassesBecauseSomethingIsHidden(t *testing.T) {
	for _, check := range Find("rebuild-replica").Checks {
		assert.Contains(t, recording(t, "met"), "unauthorized check "+check.Key+" fails")
	}
}
