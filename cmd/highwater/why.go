package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime/debug"
	"slices"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/explain/forecast"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/ops/survey"
)

const whyHelp = `
Checks what blocks compaction of a partition, and names the smallest change for each check. If
cleanup.policy includes delete or is unknown, also shows what retention deletes next and why it
keeps the rest. Reads checkpoint files from the parent directory. Never modifies files. An unknown
policy is assumed to be compact, unless the newest segment has a record without a key and the
partition has no cleaner checkpoint.

Without DIR, says what the given settings guarantee and what is typical: how long records stay, how
large a partition gets, when deletes take effect, and how long a consumer or a broker can be away.
` + configHelp + `
  -now TIME        the broker's clock: a date, or Unix seconds or milliseconds (default: now)
  -dirty OFFSET    first dirty offset, -1 for none (default: from cleaner-offset-checkpoint)
  -hw OFFSET       high watermark (default: from replication-offset-checkpoint, else the log end)
  -start OFFSET    log start offset (default: from log-start-offset-checkpoint, else 0)
  -map SLOTS       size of the cleaner's offset map (default: from the settings, else 5592405)
  -messages RATE   without DIR: messages to the whole topic, such as 200/s, or 0 (default: a quiet
                   and a busy topic)
  -rate RATE       without DIR: instead of -messages, bytes to one partition, such as 10GB/day
  -partitions N    without DIR: number of partitions (default: from the settings, else 1)
  -replicas N      without DIR: replication factor (default: from the settings, else 1)
  -record SIZE     without DIR: size of a record on disk (default: 1kB)
  -live SIZE       without DIR: size of a compacted partition's newest values (default: 100MB)
  -json            print JSON; see docs/reference/cli.md

Exit status: 0 nothing blocks compaction or the topic is not compacted, 1 compaction is blocked,
2 invalid flags or paths. A forecast exits with 0 or 2.`

// affectsWhy are the kinds of unchecked things that can change an answer.
var affectsWhy = []string{"other-files", "records", "producers", "producer-state"}

// asking is one run of `highwater why`.
type asking struct {
	cleaning
	json bool
	// workload holds the flags of a forecast, which is what the command prints without a directory.
	workload []forecast.Entry
	// forecasts is set if there is no directory.
	forecasts bool
}

func parseWhy(args []string) (*asking, error) {
	a := &asking{}
	f := newFlags("why")
	f.BoolVar(&a.json, "json", false, "")
	a.flags(f)
	a.workloadFlags(f)
	rest, err := parseMixed(f, args)
	if err != nil {
		return nil, err
	}
	a.forecasts = len(rest) == 0 && (a.workload != nil || givenFlag(f, "config", "set") != "")
	if givenFlag(f, forecast.Rate) != "" && givenFlag(f, forecast.Messages) != "" {
		return nil, errors.New("specify either -messages or -rate")
	}
	if a.forecasts {
		return a, refuseFlags(f, "needs a partition directory",
			"now", "dirty", "hw", "start", "map")
	}
	if len(rest) != 1 {
		return nil, errors.New("specify one partition directory, as in `why topic-0`, or only " +
			"-config FILE for a forecast")
	}
	if err := refuseFlags(f, "works only without a directory", workloadFields...); err != nil {
		return nil, err
	}
	return a, a.check(f, rest[0])
}

// runWhy is `highwater why`.
func runWhy(args []string, out io.Writer) (int, error) {
	a, err := parseWhy(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater why [DIR] [flags]"+whyHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if a.forecasts {
		return a.forecast(out)
	}
	return a.retry(out, a.run)
}

func (a *asking) run(out io.Writer) (int, error) {
	p, err := openLogs(a.dir)
	if err != nil {
		return exitUsage, err
	}
	defer p.Close()
	if err := a.readBeside(p); err != nil {
		return exitUsage, err
	}
	a.keyless = logdir.Keyless(p.files)
	if err := a.configure(p, !a.looksUncompacted()); err != nil {
		return exitUsage, err
	}
	config := a.resolved.Config
	debug.SetMemoryLimit(inspectMemory)
	report := inspect.Directory(p.name, p.files, a.surround(p))
	if err := p.Err(); err != nil {
		return exitUsage, err
	}
	l := report.Outline(config, a.start, a.hw, a.checkpoint)
	if a.start > l.EndOffset {
		return exitUsage, fmt.Errorf("the log start offset is %d, but the log ends at %d: a "+
			"broker would delete all segments at startup, so back them up; use -start to "+
			"override the offset", a.start, l.EndOffset)
	}
	a.noteAdjusted(l)
	answer := a.answer(l, report)
	if a.json {
		err = printJSON(out, answer.json())
	} else {
		err = answer.print(out, a.read)
	}
	if err != nil {
		return exitUsage, err
	}
	for _, c := range answer.checks {
		if c.Answer == cleaner.Red && config.Compact {
			return exitFailed, nil
		}
	}
	return exitOK, nil
}

// looksUncompacted reports whether the files speak against cleanup.policy=compact.
func (a *asking) looksUncompacted() bool { return a.keyless >= 0 && a.checkpoint < 0 }

func (a *asking) answer(l *log.Log, report *inspect.Report) *whyAnswer {
	byDefault := a.resolved.Get("cleanup.policy").Source == kafkaconfig.SourceDefault
	known := a.resolved.PolicyKnown() && !(byDefault && a.looksUncompacted())
	answer := &whyAnswer{choice: cleaner.Select(l, cleaner.Settings{}, a.now), l: l, now: a.now,
		metadata: cmp.Or(a.topic, kafkaconfig.TopicOf(l.Name)) == kafkaconfig.MetadataTopic}
	answer.report = report
	answer.evidence = a.evidence(report.Findings, slices.DeleteFunc(slices.Clone(report.Unchecked),
		func(u inspect.Unchecked) bool { return !slices.Contains(affectsWhy, u.Key) })...)
	answer.retention = retained(l, !known && l.CleanerCheckpoint < 0, a.now)
	answer.known = survey.Known(report, &answer.choice, known, a.hw >= 0)
	answer.checks = cleaner.Checklist(l, cleaner.Settings{Slots: a.slots}, answer.known, a.now)
	if !l.Config.CleanerEnabled && a.resolved.Get("log.cleaner.enable").Value == "true" {
		answer.checks[0].Changes[0] = cleaner.Change{Key: "log.cleaner.threads", Value: 1}
	}
	var use kafkaconfig.Use
	if l.Config.Compact || answer.metadata {
		use = kafkaconfig.Compaction | kafkaconfig.Rolling
	}
	if answer.retention != nil {
		use |= kafkaconfig.Retention
	}
	answer.settings = a.settingsUsed(use)
	return answer
}

// whyAnswer is the checklist with what it was made from.
type whyAnswer struct {
	l      *log.Log
	report *inspect.Report
	evidence
	now    int64
	choice cleaner.Choice
	known  cleaner.Known
	checks []cleaner.Check
	// retention is nil for a topic that only compacts, as far as somebody has told that.
	retention *log.Retention
	settings  *settingsReport
	// metadata is set for the KRaft log.
	metadata bool
}
