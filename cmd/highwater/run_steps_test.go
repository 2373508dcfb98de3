package main

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRunPrintsSteps(t *testing.T) {
	file := filepath.Join(t.TempDir(), "commands")
	require.NoError(t, os.WriteFile(file,
		[]byte("cluster\ntopic t\nproducer p\nproduce p t records=(k=v)\n"), 0o644))
	const accident = "#lesson=machine-acks&v=11&moves=1s_slow~b2_1s_slow~b3_2s_off~b1_12s"
	for want, args := range map[string][]string{
		`233 \+ batch 79 > segment.bytes 260`: {"segments", "-until", "new-file"},
		"Брокер 1 дописывает в лог k=v":       {file, "-lang", "ru"},

		"(?s)writes alice=#4 at.*gets its OK.*crashes.*loses alice=#4": {"-link", accident},
	} {
		status, out, errs := runWith(append([]string{"run", "-steps"}, args...)...)
		require.Zero(t, status, errs)
		assert.Regexp(t, want, out)
	}
	status, _, errs := runWith("run", "-steps", "-json", "-link", accident)
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, errs, "cannot be combined")
}

func TestRunGivesTheFatesAsData(t *testing.T) {
	file := filepath.Join(t.TempDir(), "commands")
	require.NoError(t, os.WriteFile(file, []byte("cluster\ntopic t\nproducer p\n"+
		"produce p t records=(k)\nconsume c t\ndelete-records t before=1\n"), 0o644))
	status, out, errs := runWith("run", file, "-json")
	require.Zero(t, status, errs)
	const tombstone = "`k` has no `=`, so it is a key with a null value: a tombstone. " +
		"Try `produce p t records=(=k)`"
	const place = `"cluster": 1, "topic": "t", "partition": 0`
	assert.JSONEq(t, `{"schema": 1, "timeMs": 6, "findings": [], "differences": [],
		"answer": ["1 record was acknowledged, and none was lost, duplicated or skipped."],
		"warnings": [{"line": 4, "text": `+strconv.Quote(tombstone)+`}], "records": [{
		"id": "@p/1/1", "key": "k", "value": null, `+place+`, "told": "ok", "harms": [],
		"logs": [{`+place+`, "brokers": [1], "state": "removed", "offset": 0,
			"reason": "delete-records", "remote": false, "removedMs": 6, "untilMs": -1}],
		"consumers": [{`+place+`, "name": "c", "times": 1}]}]}`, out)
}
