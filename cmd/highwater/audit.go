package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"sync"
	"syscall"
	"time"

	"highwater/ops/clientconfig"
	"highwater/ops/clusteraudit"
	"highwater/publish/savefile"
)

const auditHelp = `
Reads every replica of every compacted topic in a running cluster, including internal topics, and
reports each partition as consistent, diverged or not checked. Never changes the cluster. Progress
goes to standard error; Ctrl+C prints the results so far. See docs/audit.md.

Needs the ACLs Read and DescribeConfigs on the topics and, to estimate their size, Describe on the
cluster. From Kafka 4.5, a topic with tiered storage also needs ClusterAction on the cluster. Up to
four partitions at a time are held in temporary files, under TMPDIR.

  -bootstrap-server HOST:PORT   brokers to connect to, separated by commas (required)
  -command-config FILE          client.properties with TLS and SASL settings
  -topic PATTERN                only compacted topics whose whole name matches this regular
                                expression, or any topic with exactly this name; may be repeated
  -metadata-only                print the size and the exposed partitions, and read no records
  -rate MIB                     read at most this many MiB per second from all brokers together
                                (default 20; 0 for no limit)
  -timeout DURATION             how long to wait for an unreachable or lagging replica
                                (default 30s)
  -remote                       also read offsets that are only in tiered storage
  -limit N                      list at most N differences per pair of replicas (default 50)
  -values                       show record values; keys are always shown
  -o DIR                        save the report, and the replicas of diverged partitions with their
                                values and settings, in a new or empty directory
  -rebuild-from BROKER          print the commands that rebuild the diverged partitions from this
                                broker's replicas; TOPIC-N:BROKER chooses for one partition; may be
                                repeated
  -fail-on LIST                 which of diverged, exposed, not-checked and single-replica fail the
                                run, separated by commas; diverged always does
  -json                         print JSON; see docs/reference/cli.md

Exit status: 0 all partitions are consistent, 1 some have diverged, 2 the audit could not start,
3 no divergence was found but some partitions were not checked, 4 some are exposed (only with
-fail-on). With -fail-on, 0 means that no listed condition was found.`

const (
	auditReportFile = "audit.json"
	// auditMemory is the heap size at which garbage collection becomes more frequent.
	auditMemory = 160 << 20
)

type auditFlags struct {
	clusteraudit.Options
	metadataOnly, values, json bool
	commandConfig              string
	failOn                     auditConditions
	sources                    rebuildSources
}

func runAudit(args []string, out io.Writer) (int, error) {
	flags, err := parseAuditFlags(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater audit -bootstrap-server HOST:PORT [flags]"+auditHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // A second Ctrl+C kills the process.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(auditMemory))
	// Responses are large and short-lived, and the live heap is usually tiny.
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	return auditCluster(ctx, flags, out, os.Stderr)
}

func parseAuditFlags(args []string) (a auditFlags, err error) {
	f := newFlags("audit")
	f.StringVar(&a.Bootstrap, "bootstrap-server", "", "")
	f.StringVar(&a.commandConfig, "command-config", "", "")
	f.Func("topic", "", a.addTopics)
	f.BoolVar(&a.metadataOnly, "metadata-only", false, "")
	rate := f.Float64("rate", 20, "")
	f.DurationVar(&a.Timeout, "timeout", 30*time.Second, "")
	f.BoolVar(&a.Remote, "remote", false, "")
	f.IntVar(&a.Limit, "limit", 50, "")
	f.BoolVar(&a.values, "values", false, "")
	f.StringVar(&a.SaveTo, "o", "", "")
	a.sources = rebuildSources{}
	f.Func("rebuild-from", "", a.sources.parse)
	f.Func("fail-on", "", a.failOn.parse)
	f.BoolVar(&a.json, "json", false, "")
	rest, err := parseMixed(f, args)
	switch {
	case err != nil:
	case len(rest) > 0:
		err = errors.New("audit takes only flags; use -bootstrap-server and -topic")
	case a.Bootstrap == "":
		err = errors.New("-bootstrap-server HOST:PORT is required")
	case !(*rate == 0 || *rate >= 0.001 && *rate <= 1e6):
		err = errors.New("-rate must be from 0.001 to 1000000 MiB per second, or 0 for no limit")
	case a.Timeout <= 0 || a.Timeout > 15*time.Minute:
		err = errors.New("-timeout must be positive and at most 15m")
	case a.Limit < 1:
		err = errors.New("-limit must be at least 1")
	case a.metadataOnly && len(a.sources) > 0:
		err = errors.New("-rebuild-from needs the records; leave out -metadata-only")
	case a.metadataOnly && a.failOn == auditConditions{given: true}:
		err = errors.New("-metadata-only cannot find a divergence; use -fail-on exposed")
	case a.commandConfig != "":
		a.Client, err = clientconfig.Load(a.commandConfig)
	}
	a.Rate = *rate * (1 << 20)
	return a, err
}

func (a *auditFlags) addTopics(text string) error {
	pattern, err := clusteraudit.ParseTopicPattern(text)
	a.Topics = append(a.Topics, pattern)
	return err
}

func auditCluster(ctx context.Context, flags auditFlags, out, progress io.Writer) (int, error) {
	auditor, err := clusteraudit.New(flags.Options)
	if err != nil {
		return exitUsage, err
	}
	defer auditor.Close()
	if err := prepareAuditOutput(flags.SaveTo); err != nil {
		return exitUsage, fmt.Errorf("-o: %w", err)
	}
	report, err := auditor.Plan(ctx)
	if err != nil {
		return exitUsage, err
	}
	printAuditPlan(progress, report, flags)
	if !flags.metadataOnly {
		stop := showAuditProgress(progress, auditor, len(report.Partitions))
		auditor.Run(ctx, report)
		stop()
	}
	result := newAuditResult(report, auditor.Progress(), flags)
	result.Interrupted = ctx.Err() != nil
	if flags.json {
		err = printJSON(out, result)
	} else {
		err = writeLines(out, result.lines())
	}
	if flags.SaveTo != "" {
		err = errors.Join(err, saveAuditReport(flags.SaveTo, result))
	}
	status := flags.failOn.status(report, result.Interrupted)
	if err != nil && status != exitFailed { // A full disk must not hide a divergence.
		status = exitUsage
	}
	return status, err
}

func saveAuditReport(dir string, result *auditResult) error {
	var report bytes.Buffer
	if err := printJSON(&report, result); err != nil {
		return err
	}
	err := savefile.Write(filepath.Join(dir, auditReportFile), report.Bytes(), 0o600)
	if err != nil {
		return fmt.Errorf("-o: %w", err)
	}
	return nil
}

func prepareAuditOutput(dir string) error {
	if dir == "" {
		return nil
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	if len(entries) > 0 {
		return fmt.Errorf("%s is not empty", dir)
	}
	return err
}

// showAuditProgress prints a line at growing intervals, up to half a minute, until it is stopped.
func showAuditProgress(out io.Writer, auditor *clusteraudit.Auditor, total int) (stop func()) {
	done := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for wait := time.Second; ; wait = min(wait+time.Second, 30*time.Second) {
			select {
			case <-done:
				return
			case <-time.After(wait):
				p := auditor.Progress()
				fmt.Fprintf(out, "Partitions done: %d of %d. %s\n", p.Partitions, total,
					auditTraffic(p.Bytes, p.ThrottledMs))
			}
		}
	})
	return func() {
		close(done)
		wg.Wait()
	}
}
