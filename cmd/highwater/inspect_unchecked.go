package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

// absent returns the partitions that checkpoints list without a directory. It ignores the log
// directories of partitions that were named one by one.
func (f *inspectFlags) absent(c *logdir.Checker, dirs []logdir.Dir) []string {
	named := map[string]bool{}
	for _, input := range f.inputs {
		named[filepath.Clean(input)] = true
	}
	return append([]string{}, c.Absent(slices.DeleteFunc(slices.Clone(dirs),
		func(d logdir.Dir) bool { return named[filepath.Clean(d.Path)] }))...)
}

func absentLines(paths []string) []string {
	if len(paths) == 0 {
		return nil
	}
	return inspect.Fold("", inspect.Visible(fmt.Sprintf("Note: %s lists partitions that have no "+
		"directory: %s. They were lost or removed by hand, or this is a partial copy.",
		recoveryCheckpoint, kafkaconfig.Note{Items: paths}.Summary())))
}

// uncheckedKinds describe what was not checked, without the offsets of one partition.
var uncheckedKinds = map[string]string{
	"log-end":         "whether the newest records were lost",
	"log-start":       "why the log starts above offset 0",
	"deleted-records": "whether the first records were deleted",
	"remote":          "remote storage",
	"gaps":            "what was in the gaps",
	"leader-epochs":   "leader epochs",
	"producer-state":  "open transactions without a snapshot",
	"time-index":      "timestamp lookups in the active segment",
	"txn-index":       "aborted transactions that an index entry can hide",
	"records":         "batches that were not decoded",
}

// uncheckedCounts sums up what was not checked in many directories.
func uncheckedCounts(partitions []jsonPartition) []string {
	var list []inspect.Unchecked
	counts, names, replicas := map[string]int{}, map[string]bool{}, "other replicas"
	for _, p := range partitions {
		if names[p.Name] {
			replicas = "whether the replicas agree (run highwater compare)"
		}
		names[p.Name] = true
		for _, u := range p.Unchecked {
			counts[u.Key]++
			if counts[u.Key] == 1 && u.Key != "replicas" {
				list = append(list, notChecked(u.Key, cmp.Or(uncheckedKinds[u.Key], u.Text)))
			}
		}
	}
	for i, u := range list {
		list[i].Text += fmt.Sprintf(" (%d of %d)", counts[u.Key], len(partitions))
	}
	return inspect.UncheckedLines(append(list, notChecked("replicas", replicas)))
}
