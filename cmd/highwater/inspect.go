package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime/debug"
	"slices"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/ops/survey"
)

const inspectHelp = `
Lists the segments, batches, codecs, producers and transactions in a partition directory or file.
Checks CRCs, indexes and the checkpoints in the parent directory, shows where crash recovery would
truncate the log, and says what it could not check; see docs/reference/files.md. A .log file is read
together with its indexes. Never modifies files, and works beside a running broker.

For a log directory (log.dirs) or several paths, such as /data/orders-*, prints one line per
partition, worst first, and resolves -config per topic. Also reads zip and compressed tar archives
of up to 8 GiB of data, and paths inside them: logs.zip/kafka/orders-0. A batch may have up to
256 MiB, stored or decoded.

  -limit N         maximum rows per table, batches per segment and records per batch (default
                   20), and partitions of a log directory (default all); 0 lists all
  -records         also list records: offset, timestamp, key = value, headers.
                   Records of __consumer_offsets, __transaction_state, __cluster_metadata,
                   __share_group_state and __remote_log_metadata are decoded
  -offset N        show only the batch and record at this offset
  -start N         log start offset (default: from log-start-offset-checkpoint, else 0)` +
	configHelp + `
  -json            print JSON; with -records or -offset, one record per line;
                   see docs/reference/cli.md
  -expect          print the result of loading the directory, in the EXPECT.txt test format
  -now TIME        the broker's clock for -expect (default 0)

Exit status: 0 no problems (notes are allowed), 1 warnings or errors, 2 invalid flags or paths.
With -expect, findings do not affect the status.`

// inspectMemory is where the collector begins to work harder: the report never needs more.
const inspectMemory = 40 << 20

// inspectFlags are what the command line says.
type inspectFlags struct {
	list       inspect.ListOptions
	start, now int64
	expect     bool
	json       bool
	inputs     []string
	// given are the flags on the command line.
	given map[string]bool
	configFlags
}

func parseInspect(args []string) (inspectFlags, error) {
	var f inspectFlags
	flags := newFlags("inspect")
	flags.IntVar(&f.list.Limit, "limit", 20, "")
	flags.BoolVar(&f.list.Records, "records", false, "")
	flags.Int64Var(&f.list.Offset, "offset", inspect.NoOffset, "")
	flags.Int64Var(&f.start, "start", 0, "")
	clockFlag(flags, &f.now, 0)
	flags.BoolVar(&f.expect, "expect", false, "")
	flags.BoolVar(&f.json, "json", false, "")
	f.define(flags)
	rest, err := parseMixed(flags, args)
	if err != nil {
		return f, err
	}
	switch {
	case len(rest) == 0:
		return f, errors.New("specify a directory or file; see `highwater inspect -h`")
	case len(rest) > 1 && f.detailed():
		return f, fmt.Errorf("unexpected argument %q: -records, -offset, -start and -expect "+
			"need one partition", rest[1])
	case f.list.Limit < 0:
		return f, errors.New("-limit must not be negative; 0 lists all")
	case f.list.Offset < inspect.NoOffset:
		return f, errors.New("-offset must not be negative")
	case f.start < 0:
		return f, errors.New("-start must not be negative")
	case f.json && f.expect:
		return f, errors.New("-expect cannot be combined with -json")
	}
	f.inputs, f.given = rest, map[string]bool{}
	flags.Visit(func(x *flag.Flag) { f.given[x.Name] = true })
	f.list.Topic = f.topic
	return f, nil
}

// detailed reports whether a flag is set that applies to only one partition.
func (f *inspectFlags) detailed() bool {
	return f.expect || f.list.Records || f.list.Offset != inspect.NoOffset || f.start > 0
}

// runInspect is `highwater inspect`.
func runInspect(args []string, out io.Writer) (int, error) {
	f, err := parseInspect(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater inspect DIR|FILE... [flags]"+inspectHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	source, err := logdir.FindAll(f.inputs)
	if err != nil {
		return exitUsage, err
	}
	defer source.Close()
	settings, err := f.configure(source.Dirs)
	if err != nil {
		return exitUsage, err
	}
	dir, path := source.Dirs[0], f.inputs[0]
	switch many := len(source.Dirs) > 1 || len(f.inputs) > 1; {
	case many && f.detailed():
		return exitUsage, errManyPartitions(path, source.Dirs)
	case many, !f.detailed() && dir.Path != path && logdir.IsRoot(path):
		return inspectRoot(out, source.Dirs, &f, settings)
	}
	if f.list.Topic == "" {
		f.list.Topic, _, _ = survey.TopicPartition(dir.Name)
	}
	w := bufio.NewWriter(out)
	status := exitOK
	if f.expect {
		err = printExpect(w, dir, &f, settings)
	} else {
		debug.SetMemoryLimit(inspectMemory)
		status, err = printReport(w, dir, &f, settings)
	}
	if flushed := w.Flush(); err == nil {
		err = flushed
	}
	return status, err
}

func known(name string) bool { return inspect.LooksLikePartitionFile(name) }

// errUnlistedFindings explains an exit status for which JSON Lines of records have no place.
var errUnlistedFindings = errors.New("the files have warnings or errors; " +
	"run inspect without -records and -offset to list them")

// printReport prints words, tables and batches.
func printReport(w *bufio.Writer, dir logdir.Dir, f *inspectFlags,
	settings *inspectSettings) (int, error) {
	checker := logdir.Checker{Options: settings.options}
	p, report, err := checker.Check(dir)
	if err != nil {
		return exitUsage, err
	}
	defer p.Close()
	if f.json && (f.list.Records || f.list.Offset != inspect.NoOffset) {
		status, err := printRecords(w, p, f.list)
		if err == nil && !report.Healthy() {
			return exitFailed, errUnlistedFindings
		}
		return status, err
	}
	used := f.report(settings.of(dir), kafkaconfig.Indexing)
	absent := f.absent(&checker, []logdir.Dir{dir})
	if f.json {
		status := exitFailed
		if report.Healthy() {
			status = exitOK
		}
		return status, printJSON(w, inspectJSON(report, p.Live, used, absent))
	}
	if p.Live {
		fmt.Fprintln(w, "A running broker is using this directory; later writes are not shown.")
	}
	for _, line := range slices.Concat(report.Lines(f.list.Limit), []string{""},
		absentLines(absent), used.lines()) {
		fmt.Fprintln(w, line)
	}
	if p.Only != "" {
		if err := printContents(w, &p.Files[0], f.list.Limit); err != nil {
			return exitUsage, err
		}
	}
	if err := printBatches(w, p, report, f.list); err != nil {
		return exitUsage, err
	}
	if report.Healthy() {
		return exitOK, nil
	}
	return exitFailed, nil
}

// printContents lists the entries of a file that is no log.
func printContents(w *bufio.Writer, f *inspect.File, limit int) error {
	before := "\n"
	return inspect.Contents(f, limit, func(s string) error {
		_, err := fmt.Fprintln(w, before+s)
		before = ""
		return err
	})
}

// printBatches lists the batches of the logs that the table shows, unless only another file or one
// offset was asked for.
func printBatches(w *bufio.Writer, p *logdir.Snapshot, report *inspect.Report,
	o inspect.ListOptions) error {
	found, skipped := false, 0
	all := append(report.Segments, report.Staged...)
	for n, s := range all {
		if o.Offset == inspect.NoOffset && !s.Shown(n, len(all), o.Limit) {
			skipped++
			continue
		}
		i := slices.IndexFunc(p.Files, func(x inspect.File) bool { return x.Name == s.File })
		if i < 0 || s.Walked == 0 || p.Only != "" && p.Only != s.File {
			continue
		}
		title := "\nBATCHES of " + s.File + "\n"
		any, err := report.Listing(&p.Files[i], &s, o, func(line string) error {
			_, err := fmt.Fprintln(w, title+line)
			title = ""
			return err
		})
		if err != nil {
			return err
		}
		found = found || any
	}
	if skipped > 0 {
		fmt.Fprintf(w, "\nThe batches of %d more segments are not listed; -limit 0 lists all.\n",
			skipped)
	}
	if o.Offset != inspect.NoOffset && !found {
		fmt.Fprintf(w, "\nNo batch holds offset %d.\n", o.Offset)
	}
	return nil
}

// printExpect prints the lists of an EXPECT.txt. Loading needs the files whole.
func printExpect(w *bufio.Writer, dir logdir.Dir, f *inspectFlags,
	settings *inspectSettings) error {
	if dir.Only != "" {
		return errors.New("-expect needs a partition directory, not a file")
	}
	p, err := dir.Open()
	if err != nil {
		return err
	}
	defer p.Close()
	files, err := readSnapshot(p)
	if err != nil {
		return err
	}
	o, err := settings.options(p)
	if err != nil {
		return err
	}
	options := inspect.ExpectOptions{Config: o.Config, LogStart: f.start, Now: f.now}
	for _, line := range inspect.Expect(p.Name, files, options) {
		fmt.Fprintln(w, line)
	}
	return nil
}
