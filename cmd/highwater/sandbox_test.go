//go:build full

package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSandboxChecksALayout(t *testing.T) {
	write := func(name, text string) string {
		path := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		return path
	}
	sandbox := func(status int, args ...string) string {
		var out strings.Builder
		require.Equal(t, status, run(append([]string{"sandbox"}, args...), &out, &out), &out)
		return out.String()
	}
	topics := write("topics.txt", "Topic: t Partition: 0 Leader: 0 Replicas: 0,7,1001 Isr: 0,7,1001")
	racks := write("racks.txt", "0=a\n7=a\n1001=b\n")
	assert.Contains(t, sandbox(exitOK, topics), "survives the loss of any one broker, and")
	assert.Contains(t, sandbox(exitFailed, topics, "-acks", "1", "-lang", "ru"), "брокера 0")

	var report jsonLayout
	out := sandbox(exitFailed, topics, racks, "-min-isr", "2", "-json")
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	assert.Equal(t, []jsonLayoutProblem{{WritesStop: true, ConsumersCanStall: true,
		Brokers: []int{}, Zones: []string{"a"}}}, report.Topics[0].Problems)
	assert.Equal(t, "fails", string(report.Result))
	assert.Contains(t, out, `"cure": "Cure: move the replica from broker 7 to a new broker`)
	var trace strings.Builder
	assert.Equal(t, exitOK, run([]string{"run", "-link", report.Link}, &trace, &trace), &trace)
	assert.Contains(t, trace.String(), "assignment=(b1:b2:b3)")

	assert.Contains(t, sandbox(exitUsage, topics, write("bad.txt", "\nhello")),
		"bad.txt: Line 2: “hello”")
	assert.Contains(t, sandbox(exitUsage, topics, "-acks", "2"), "acks must be all, 1 or 0")
	assert.Contains(t, sandbox(exitUsage, topics, "-min-isr", "0"), "expected at least 1")

	first, _, _ := strings.Cut(sandbox(exitNotChecked, topics, "-fail-on", "conditional"), "\n")
	assert.Contains(t, first, "Check: kafka-topics --describe without filters")
	sandbox(exitNotChecked, topics, "-fail-on", "racks, min-isr")
	sandbox(exitFailed, topics, "-fail-on", "conditional", "-acks", "1")
	assert.Contains(t, sandbox(exitUsage, topics, "-fail-on="), "expected fails, conditional or")
	out = sandbox(exitOK, topics, "-fail-on", "fails,racks,brokers", "-json")
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	assert.True(t, report.Survives)
	assert.Equal(t, "conditional", string(report.Result))
	assert.Equal(t, "topics", report.Assumptions[0].Name)
}

func TestSandboxSaysWhichConfigsItLeavesOut(t *testing.T) {
	topics := filepath.Join(t.TempDir(), "topics.txt")
	require.NoError(t, os.WriteFile(topics, []byte(
		"Topic: t PartitionCount: 1 Configs: cleanup.policy=compact,preallocate=true\n"+
			"Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1"), 0o600))
	assert.Contains(t, printed(t, exitFailed, "sandbox", topics), "leaves them out: preallocate.")

	var report jsonLayout
	out := printed(t, exitFailed, "sandbox", topics, "-json")
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	assert.Equal(t, map[string]string{"cleanup.policy": "compact"}, report.Topics[0].Configs)
	assert.Equal(t, map[string]string{"preallocate": "true"}, report.Topics[0].ConfigsLeftOut)
}
