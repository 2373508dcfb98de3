package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/text/secret"
)

// Exit statuses.
const (
	exitOK     = 0
	exitFailed = 1
	exitUsage  = 2
)

// The headings under which the help groups the commands.
const (
	forReaders   = "For readers"
	forAuthors   = "For authors"
	forOperators = "For operators"
	forEveryone  = "About the program"
)

// command is one subcommand.
type command struct {
	name, group string
	// args is what follows the name on the command line, about says in a line what it does.
	args, about string
	// run does it and gives the exit status. It writes results to out; an error that it returns
	// is one sentence about the command line or a file, and means status 2 unless run gives 1.
	run func(args []string, out io.Writer) (int, error)
}

// commands is the table of subcommands, in the order of the manual and of each group in the help.
func commands() []command {
	return []command{
		{"serve", forReaders, "[LESSON...|FILE.md] [flags]",
			"serve the interactive lessons, or preview a lesson file or an article", runServe},
		{"site", forAuthors, "[LESSON...] [flags] -o DIR",
			"write the lessons as a static web site", runSite},
		{"article", forAuthors, "FILE.md [flags] -o DIR",
			"turn the highwater blocks of a Markdown file into figures", runArticle},
		{"inspect", forOperators, "DIR|FILE... [flags]",
			"list the contents of segment files and check them for corruption", runInspect},
		{"compare", forOperators, "DIR... [flags]",
			"check whether the replicas of a partition have diverged", runCompare},
		{"audit", forOperators, "-bootstrap-server HOST:PORT [flags]",
			"check a live cluster for diverged replicas of compacted topics", runAudit},
		{"sandbox", forOperators, "FILE...|- [flags]",
			"check whether the layout in kafka-topics --describe survives failures", runSandbox},
		{"why", forOperators, "[DIR] [-config FILE] [flags]",
			"explain what blocks compaction or retention", runWhy},
		{"dump", forOperators, "DIR|FILE...",
			"print segment files as kafka-dump-log.sh does", runDump},
		{"explain", forOperators, "[LINE|FILE...|-] [flags]",
			"explain messages from a broker or client log", runExplain},
		{"lessons", forReaders, "[NAME | QUERY]",
			"list the lessons, describe one, or search them", runLessons},
		{"run", forReaders, "LESSON [-variant V] [-until STOP] [-lang ru|en]",
			"play a lesson and print its trace", runRun},
		{"shot", forAuthors,
			"LESSON [-at STOP] [-size WxH] [-theme T] [-lang L] -o F.svg|F.png|F.gif",
			"render a lesson step as an image", runShot},
		{"cases", forAuthors, "PATH...",
			"check the simulator against recordings of real Kafka", runCases},
		{"clean", forOperators, "DIR [-now MS] [-set key=value]... [-o OUT]",
			"preview compaction of a partition directory", runClean},
		{"find", forAuthors,
			"INVARIANT... [-lesson L | -setup FILE] [-faults kill=1,...] [-without RULE]",
			"find the shortest schedule that violates an invariant", runFind},
		{"sweep", forAuthors, "STUDY [-runs N] [-csv F.csv]",
			"measure how a parameter affects failures in random simulations", runSweep},
		{"export", forAuthors,
			"LESSON [-at STOP] [-variant V] [-broker N] [-topic-id ID] [-as test] -o DIR",
			"export a lesson step as a Kafka log directory or a Go test", runExport},
		{"completion", forEveryone, "bash|zsh|fish",
			"print a shell completion script", runCompletion},
		{"man", forEveryone, "", "print the manual page", runManual},
		{"version", forEveryone, "[flags]", "print the version", runVersion},
	}
}

func main() { os.Exit(run(os.Args[1:], os.Stdout, os.Stderr)) }

// run finds the subcommand and runs it.
func run(args []string, out, errs io.Writer) int {
	helps := len(args) > 0 && slices.Contains([]string{"help", "-h", "-help", "--help"}, args[0])
	if len(args) == 0 || helps && len(args) == 1 {
		usage(out)
		if helps {
			return exitOK
		}
		return exitUsage
	}
	if helps {
		args = []string{args[1], "-h"}
	}
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1)) // a command's limit ends with it
	for i := range commands() {
		if c := &commands()[i]; c.name == args[0] {
			return c.do(args[1:], out, errs)
		}
	}
	printError(errs, "highwater",
		fmt.Errorf("unknown command %q; try `highwater help`", args[0]), args)
	return exitUsage
}

// printError prints every error of the program. It may quote an argument, but not its secret.
func printError(errs io.Writer, prefix string, err error, args []string) {
	for _, message := range errorLines(err) {
		fmt.Fprintf(errs, "%s: %s\n", prefix, inspect.Visible(secret.RemoveEchoes(message, args)))
	}
}

// do runs the command. What it wrote must have arrived: a full disk is no success.
func (c *command) do(args []string, out, errs io.Writer) int {
	w := bufio.NewWriter(out)
	status, err := c.guarded(args, w)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintf(w, "usage: highwater %s %s\n%s\n", c.name, c.args, c.about)
		status, err = exitOK, nil
	}
	if flushed := w.Flush(); err == nil {
		err = flushed
	}
	if err == nil {
		return status
	}
	printError(errs, "highwater "+c.name, err, args)
	if status == exitOK {
		return exitUsage
	}
	return status
}

// errMapped is what a reader meets where a mapped file has no bytes any more.
var errMapped = errors.New("a file was truncated or became unreadable while in use; " +
	"try again with a copy of the directory")

// guarded runs the command and turns a fault in a mapped file into an error.
func (c *command) guarded(args []string, out io.Writer) (status int, err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case interface{ Addr() uintptr }:
			status, err = exitUsage, errMapped
		default:
			panic(fault)
		}
	}()
	return c.run(args, out)
}

func usage(out io.Writer) {
	fmt.Fprintln(out, "usage: highwater COMMAND [flags] [arguments]")
	for _, group := range []string{forReaders, forAuthors, forOperators, forEveryone} {
		fmt.Fprintf(out, "\n%s:\n", group)
		for _, c := range commands() {
			if c.group == group {
				fmt.Fprintf(out, "  %s\n      %s\n", strings.TrimSpace(c.name+" "+c.args), c.about)
			}
		}
	}
	fmt.Fprintln(out, "\nhighwater help COMMAND explains a command and lists all its flags.")
}

// newFlags makes a flag set that reports errors instead of printing them.
func newFlags(name string) *flag.FlagSet {
	f := flag.NewFlagSet(name, flag.ContinueOnError)
	f.SetOutput(io.Discard)
	return f
}
