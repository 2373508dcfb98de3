package main

import (
	"bufio"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime/debug"
	"slices"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

const compareHelp = `
Checks whether the replicas of a partition return the same data to read_committed consumers. On a
compacted topic it compares the latest value of each key, so replicas compacted at different
times still agree. It assumes that a lagging replica will catch up. Prints the differences, their
possible causes and repair steps. Never modifies files.

Give two or more partition directories, or a directory or archive that holds them. Every pair of
replicas is compared. For the log directories of several brokers, or the output of audit -o, it
pairs the partitions by name and prints one line for each, worst first. A batch may have up to
256 MiB, stored or decoded.

Each difference is named after its typical cause:
  deleted-comes-back          a key has a value on one replica only: a missed delete, or data
                              loss on the other
  aborted-becomes-committed   an ABORT marker or its .txnindex entry is missing, which exposes
                              aborted records
  committed-becomes-aborted   a COMMIT marker is missing, so a later ABORT hides committed
                              records
  stuck-lso                   a transaction is open on one replica only and blocks its last
                              stable offset
  record-missing              one replica lacks a record, or has only an older value of the key
  other-record                the replicas have different records at the same offset

Repair steps need cleanup.policy. Unless it is given or was saved by audit -o, compact is assumed.
With delete, every record is compared.
` + configHelp + `
  -limit N         list at most N differences (default 50)
  -json            print JSON; see docs/reference/cli.md

Exit status: 0 the replicas agree, 1 they differ or some data is unreadable, 2 invalid flags or
paths.`

// runCompare is `highwater compare`.
func runCompare(args []string, out io.Writer) (int, error) {
	f := newFlags("compare")
	var flags configFlags
	flags.define(f)
	limit := f.Int("limit", 50, "")
	asJSON := f.Bool("json", false, "")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater compare DIR... [flags]"+compareHelp)
		return exitOK, nil
	}
	switch {
	case err != nil:
		return exitUsage, err
	case *limit < 1:
		return exitUsage, errors.New("-limit must be at least 1")
	}
	var dirs []logdir.Dir
	tree := false
	for _, path := range rest {
		source, err := logdir.Find(path)
		if err != nil {
			return exitUsage, err
		}
		defer source.Close()
		dirs, tree = append(dirs, source.Dirs...), tree || len(source.Dirs) > 1
	}
	debug.SetMemoryLimit(compareMemory)
	groups := logdir.ByName(dirs)
	if severalPartitions(groups, tree) {
		return comparePartitions(out, groups, &flags, *limit, *asJSON)
	}
	if _, err := checkNames(dirs); err != nil && tree && len(groups) == len(dirs) {
		return exitUsage, noSecondReplica(dirs)
	}
	return comparePartition(out, dirs, &flags, *limit, *asJSON)
}

// comparePartition prints the full report on the replicas of one partition.
func comparePartition(out io.Writer, dirs []logdir.Dir, flags *configFlags, limit int,
	asJSON bool) (int, error) {
	warning, err := checkNames(dirs)
	if err != nil {
		return exitUsage, err
	}
	topic := cmp.Or(flags.topic, kafkaconfig.TopicOf(dirs[0].Name))
	report, resolved, err := compareDirs(dirs, &logdir.Checker{},
		compare.Options{Most: limit, Topic: topic},
		func(saved []byte) (*kafkaconfig.Result, error) {
			return flags.resolve(dirs[0].Name, saved, true)
		})
	if err != nil {
		return exitUsage, err
	}
	settings := flags.report(resolved, kafkaconfig.Tiering)
	switch {
	case asJSON:
		err = printJSON(out, groupJSON(report, warning, settings))
	case warning != "":
		err = writeLines(out, slices.Concat(inspect.Fold("", warning), report.Lines(),
			settings.lines()))
	default:
		err = writeLines(out, append(report.Lines(), settings.lines()...))
	}
	if err != nil {
		return exitUsage, err
	}
	if report.Agree() {
		return exitOK, nil
	}
	return exitFailed, nil
}

// compareMemory is where the collector begins to work harder.
const compareMemory = 128 << 20

// writeLines writes lines of text.
func writeLines(out io.Writer, lines []string) error {
	w := bufio.NewWriter(out)
	for _, line := range lines {
		fmt.Fprintln(w, line)
	}
	return w.Flush()
}
