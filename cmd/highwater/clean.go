package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"slices"
	"syscall"

	"highwater/assets"
	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/ops/diskclean"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/ops/savedir"
	"highwater/text/i18n"
)

const cleanHelp = `
Runs one compaction pass on a partition directory without modifying it. Lists each record as keep
or drop, with the reason, or writes the compacted copy to -o. Assumes cleanup.policy=compact and
Kafka's defaults for settings that you do not give. The active segment is skipped unless you pass
-roll.
` + configHelp + `
  -now TIME        the broker's clock: a date, or Unix seconds or milliseconds (default: now)
  -dirty OFFSET    first dirty offset, -1 for none (default: from cleaner-offset-checkpoint)
  -hw OFFSET       high watermark (default: from replication-offset-checkpoint, else the log end)
  -start OFFSET    log start offset (default: from log-start-offset-checkpoint, else 0)
  -map SLOTS       size of the cleaner's offset map (default: from the settings, else 5592405)
  -o OUT           write the result to this new or empty directory, outside log.dirs
  -roll            roll the active segment first
  -recover         simulate crash recovery first
  -memory MB       memory limit, besides 24 bytes per key (default 64, or up to 1000 if needed)
  -json            print JSON; see docs/reference/cli.md

Exit status: 0 the pass completed, 1 it failed, hit a Highwater limit or found corruption, 2
invalid flags or paths.`

// cleaning is one run of `highwater clean`.
type cleaning struct {
	dir, out string
	now      int64
	configFlags
	resolved   *kafkaconfig.Result
	memory     int64
	slots      int64
	start, hw  int64
	checkpoint int64
	recover    bool
	roll       bool
	json       bool
	// given are the flags that were given, read what was taken from files beside the directory.
	given map[string]bool
	read  []string
	// unchecked is what the checkpoints do not say.
	unchecked []inspect.Unchecked
	// keyless is the offset of a record without a key, or -1.
	keyless int64
}

// flags are those that tell what a broker knows of the partition besides its files.
func (c *cleaning) flags(f *flag.FlagSet) {
	clockFlag(f, &c.now, wallClock())
	c.define(f)
	f.Int64Var(&c.slots, "map", cleaner.DefaultSlots, "")
	f.Int64Var(&c.start, "start", 0, "")
	f.Int64Var(&c.hw, "hw", -1, "")
	f.Int64Var(&c.checkpoint, "dirty", -1, "")
}

// check looks at their values.
func (c *cleaning) check(f *flag.FlagSet, dir string) error {
	c.dir, c.given = dir, map[string]bool{}
	f.Visit(func(x *flag.Flag) { c.given[x.Name] = true })
	switch {
	case c.slots < 2:
		return fmt.Errorf("-map %d: the offset map needs at least 2 slots", c.slots)
	case c.start < 0 || c.hw < 0 && c.given["hw"]:
		return errors.New("-start and -hw must not be negative")
	case c.checkpoint < -1:
		return fmt.Errorf("-dirty %d: expected an offset, or -1 for none", c.checkpoint)
	case c.now < 0:
		return fmt.Errorf("-now %d: expected milliseconds since 1970", c.now)
	}
	return nil
}

// configure resolves the settings of a partition, once.
func (c *cleaning) configure(p *partition, guessCompact bool) error {
	if c.resolved != nil {
		return nil
	}
	saved, err := logdir.SavedSettings(p.files)
	if err != nil {
		return err
	}
	if c.resolved, err = c.resolve(p.name, saved, guessCompact); err == nil && !c.given["map"] {
		c.slots = max(c.resolved.MapBytes/cleaner.SlotSize, 2)
	}
	return err
}

// settingsUsed reports the settings, including what -map and -now change.
func (c *cleaning) settingsUsed(use kafkaconfig.Use) *settingsReport {
	s := c.report(c.resolved, use)
	s.Warning = clockWarning(c.now)
	for i, x := range s.Used {
		if x.Key == "log.cleaner.dedupe.buffer.size" && c.given["map"] {
			s.Used[i] = kafkaconfig.Setting{Key: x.Key, Source: "-map",
				Value: fmt.Sprint(min(c.slots, math.MaxInt32) * cleaner.SlotSize)}
		}
	}
	return s
}

// parseClean reads the command line.
func parseClean(args []string) (*cleaning, error) {
	c := &cleaning{}
	f := newFlags("clean")
	f.StringVar(&c.out, "o", "", "")
	f.BoolVar(&c.json, "json", false, "")
	f.BoolVar(&c.recover, "recover", false, "")
	f.BoolVar(&c.roll, "roll", false, "")
	f.Int64Var(&c.memory, "memory", 0, "")
	c.flags(f)
	rest, err := parseMixed(f, args)
	if err != nil {
		return nil, err
	}
	if len(rest) != 1 {
		return nil, errors.New("specify one partition directory, as in `clean topic-0`")
	}
	if err := c.check(f, rest[0]); err != nil {
		return nil, err
	}
	if c.memory != 0 && c.memory < diskclean.DefaultMemory/1e6 || c.memory > 1e9 {
		return nil, fmt.Errorf("-memory %d: expected megabytes, at least 64", c.memory)
	}
	if c.out == "" {
		return c, nil
	}
	if err := plain(savedir.Check(c.out)); err != nil {
		return nil, err
	}
	if rel, err := filepath.Rel(resolved(c.out), resolved(c.dir)); err == nil &&
		filepath.IsLocal(rel) {
		return nil, fmt.Errorf("%s holds the source directory; choose another output directory",
			c.out)
	}
	return c, cmp.Or(outside(c.dir, c.out), outsideRunningBroker(c.out))
}

// runClean makes one pass over a real directory.
func runClean(args []string, out io.Writer) (int, error) {
	c, err := parseClean(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater clean DIR [flags]"+cleanHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	status, err := c.retry(out, c.run)
	if limit, ok := errors.AsType[*diskclean.LimitError](err); ok {
		return exitFailed, fmt.Errorf("%s: %w; pass -memory %d or more", c.dir, err,
			limit.Need/1e6+1)
	}
	if _, damaged := errors.AsType[*log.LoadError](err); damaged {
		if !c.recover {
			err = fmt.Errorf("%w; use -recover to simulate crash recovery first", err)
		}
		return exitFailed, fmt.Errorf("%s: %w", c.dir, err)
	}
	if errors.Is(err, context.Canceled) {
		return exitFailed, errors.New("interrupted; nothing was written")
	}
	return status, plain(err)
}

// pass decides one pass, tells it, and writes what it leaves.
func (c *cleaning) pass(disk *diskclean.Partition, e evidence, out io.Writer) (int, error) {
	l := disk.Log
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return exitUsage, err
	}
	p := printer{out: out, texts: texts, l: l, assumed: c.resolved.Get("segment.bytes").Assumed}
	if c.json {
		p.out = io.Discard
	}
	settings := c.settingsUsed(kafkaconfig.Compaction | kafkaconfig.Rewriting)
	if settings.Warning != "" {
		p.line("%s", settings.Warning)
	}
	if text := e.warning(); text != "" {
		p.lines(inspect.Fold("", text))
	}
	if text := e.keylessWarning(); text != "" && l.Config.Compact {
		p.lines(inspect.Fold("", text))
	}
	p.lines(settings.lines())
	p.loaded(&disk.Report)
	p.lines(c.read)
	p.lines(inspect.UncheckedLines(e.unchecked))
	choice := cleaner.Select(l, cleaner.Settings{}, c.now)
	p.before(choice)
	visit := p.batch
	if c.out != "" || c.json {
		visit = nil
	}
	plan, written := disk.Clean(cleaner.Settings{Slots: c.slots}, c.out, visit)
	p.after(&plan)
	answer := cleanJSON(l, &choice, &plan)
	answer.Settings, answer.evidence = settings, e
	if written != nil {
		p.written(c.out, *written)
		answer.Written = c.out
	}
	if c.json && p.err == nil {
		p.err = printJSON(out, answer)
	}
	if p.err != nil {
		return exitUsage, p.err
	}
	if plan.Death != nil || p.damaged || len(e.Problems) > 0 {
		return exitFailed, nil
	}
	return exitOK, nil
}

// run loads the directory as a starting broker would, and makes the pass.
func (c *cleaning) run(out io.Writer) (int, error) {
	p, err := openPartition(c.dir)
	if err != nil {
		return exitUsage, err
	}
	defer p.Close()
	p.TrimStaleIndexes()
	files := slices.DeleteFunc(logdir.WithoutSettings(p.files), func(f inspect.File) bool {
		return p.Live && logdir.Temporary(f.Name)
	})
	if p.Only != "" {
		return exitUsage, requireLogs(p.Snapshot)
	}
	if !anyOf(files, ".log", ".swap") {
		return exitUsage, fmt.Errorf("%s is not a partition directory: it has no .log file", c.dir)
	}
	c.keyless = logdir.Keyless(files)
	if err := cmp.Or(c.configure(p, true), c.readBeside(p)); err != nil {
		return exitUsage, err
	}
	ctx := context.Background()
	if c.out != "" { // an interrupted pass must remove its output
		var stop func()
		ctx, stop = signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
		defer stop()
	}
	options := diskclean.Options{Memory: c.memory * 1e6, LimitHeap: debug.SetMemoryLimit,
		Load: log.LoadOptions{Name: p.name, Config: c.resolved.Config, Clean: !c.recover,
			LogStart: c.start, HW: -1, CleanerCheckpoint: c.checkpoint, Now: c.now}}
	status := exitUsage
	err = c.runWithinMemory(ctx, files, options, func(disk *diskclean.Partition) (err error) {
		if !c.recover && disk.Transactional && !anyOf(files, ".snapshot") {
			c.read = append(c.read, "no producer snapshot: after a clean shutdown a broker "+
				"assumes that no transaction is open; use -recover to rebuild producer state "+
				"from the log")
		}
		l := disk.Log
		c.noteAdjusted(l)
		e := c.evidence(c.endFindings(p, l.EndOffset), notChecked("integrity",
			"damage that the pass does not meet (run highwater inspect)"))
		if c.hw < 0 {
			c.hw = l.EndOffset
		}
		l.SetHW(min(c.hw, l.EndOffset))
		if c.roll {
			l.Roll(c.now)
		}
		status, err = c.pass(disk, e, out)
		return err
	})
	if err != nil {
		return exitUsage, err
	}
	return status, nil
}

// anyOf tells that a file has one of the extensions.
func anyOf(files []inspect.File, extensions ...string) bool {
	return slices.ContainsFunc(files, func(f inspect.File) bool {
		return slices.Contains(extensions, filepath.Ext(f.Name))
	})
}
