package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/logdir"
)

func TestInspectSeveralPaths(t *testing.T) {
	a := logDirWith(t, "a-0", "multi-segment-0", "remote-log-index-cache", "plain-0")
	b := logDirWith(t, "b-0", "damaged/truncated-tail-0")
	expectRun(t, exitFailed, `warning +\S+b-0.*ok +\S+a-0.*1 with warnings, 1 ok`,
		"inspect", a, b, a+"/a-0/", logDirWith(t))
	expectRun(t, exitUsage, "need one partition", "inspect", "-records", a, b)
	expectRun(t, exitUsage, "no segment files", "inspect", logDirWith(t), logDirWith(t))
	glob := func(pattern string) []string {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		return append([]string{"inspect"}, paths...)
	}
	expectRun(t, exitOK, `a-0 .* 1 ok`, glob(a+"/a-0/*.log")...)
	require.NoError(t, os.Mkdir(a+"/lost+found", 0o700))
	put(t, a, ".lock", nil)
	expectRun(t, exitFailed, "will not start.*1 with errors, 0 with warnings, 1 ok",
		glob(a+"/*")...)
}

func TestInspectResolvesSettingsPerTopic(t *testing.T) {
	root := logDirWith(t, "a-0", "plain-0", "b-0", "plain-0", "c-0", "plain-0")
	const other = "Topic: z\tConfigs: index.interval.bytes=9\n"
	config := put(t, t.TempDir(), "topics", []byte("log.index.interval.bytes=3\n"+other+
		"Topic: a\tConfigs: index.interval.bytes=1\nTopic: b\tConfigs: cleanup.policy=compact\n"))
	expectRun(t, exitOK, `not\s+used:\s+z.*b: cleanup.policy=compact.*a: .*interval.bytes=1`,
		"inspect", root, "-config", config)
	expectRun(t, exitOK, `"topicSettings".*"a".*topics:3`, "inspect", root, "-config", config,
		"-json")
	expectRun(t, exitUsage, `another topic \(z\), not a, b, c`, "inspect", root, "-config",
		put(t, t.TempDir(), "other", []byte(other)))

	f, err := parseInspect([]string{root, "-config", config})
	require.NoError(t, err)
	dirs := []logdir.Dir{{Name: "a-0"}, {Name: "b-0"}, {Name: "c-0"},
		{Name: "__consumer_offsets-0"}}
	settings, err := f.configure(dirs)
	require.NoError(t, err)
	for i, d := range dirs {
		require.EqualValues(t, []int{1, 3, 3, 3}[i], settings.of(d).Config.IndexIntervalBytes)
		require.Equal(t, []bool{false, true, false, true}[i], settings.of(d).Config.Compact)
	}
}
