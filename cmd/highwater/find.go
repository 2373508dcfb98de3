package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"highwater/assets"
	"highwater/core/check"
	"highwater/core/lesson"
	"highwater/core/search"
	"highwater/viz/i18n"
)

const findHelp = `
Searches for the shortest schedule of commands and faults that violates any of the given
invariants. Prints it as a lesson, which you can play with highwater run or open in the browser.

  -lesson L        start with a lesson's cluster, topics and clients (default: a small cluster)
  -setup FILE      start with the commands in a file
  -coordinated     enable coordinated compaction
  -faults LIST     maximum count of each fault per schedule (default stop=1): kill, stop, pause,
                   cut, drop, delay, elect, member (add or remove a replica)
  -repeat N        maximum uses of each client command (default 1; one more for transactions)
  -without RULE    disable a protocol rule; repeatable
  -steps N         maximum commands per schedule (default 12)
  -states N        maximum distinct states (default 2000000)
  -workers N       parallel workers; does not affect the result
  -moves           list the candidate commands and exit

Invariants:
  %s
Rules:
  %s

Exit status: 0 a schedule was found, 1 none was found within the printed bounds, 2 invalid flags.`

// memoryLimit is from where on garbage is collected earlier: a kept world takes about 17 kB.
const memoryLimit = 5 << 30

// workersMax bounds -workers: more of them than processors only take memory.
const workersMax = 256

// finder is a search from the command line.
type finder struct {
	search  *search.Search
	workers int
	began   time.Time
	told    time.Time
}

// runFind looks for the shortest schedule that breaks an invariant.
func runFind(args []string, out io.Writer) (int, error) {
	f := newFlags("find")
	var o search.Options
	name, file := f.String("lesson", "", ""), f.String("setup", "", "")
	faults := f.String("faults", "stop=1", "")
	coordinated := f.Bool("coordinated", false, "")
	list := f.Bool("moves", false, "")
	workers := f.Int("workers", runtime.NumCPU(), "")
	f.IntVar(&o.Steps, "steps", search.DefaultSteps, "")
	f.IntVar(&o.States, "states", search.DefaultStates, "")
	f.IntVar(&o.Repeats, "repeat", 1, "")
	var without words
	f.Var(&without, "without", "")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintf(out, "usage: highwater find INVARIANT... [flags]"+findHelp+"\n",
			strings.Join(check.Names(), "\n  "), strings.Join(search.RuleNames(), "\n  "))
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if len(rest) == 0 {
		return exitUsage, errors.New("specify an invariant; `highwater find -h` lists them")
	}
	if *workers < 1 || o.Steps < 1 || o.States < 1 || o.Repeats < 1 {
		return exitUsage, errors.New("-workers, -steps, -states and -repeat must be at least 1")
	}
	o.Invariants = rest
	if o.Faults, err = search.ParseFaults(*faults); err != nil {
		return exitUsage, err
	}
	setup, err := readSetup(rest, *name, *file)
	if err == nil {
		setup, err = setup.Without(without...)
	}
	if err != nil {
		return exitUsage, err
	}
	if *coordinated {
		setup = setup.Coordinated()
	}
	o.AnyAck = slices.Contains(without, search.AcksAll)
	s, err := search.New(setup, o)
	if err != nil {
		return exitUsage, err
	}
	if *list {
		fmt.Fprintln(out, strings.Join(s.Moves(), "\n"))
		return exitOK, nil
	}
	now := time.Now()
	k := finder{search: s, workers: min(*workers, workersMax), began: now, told: now}
	return k.run(out, "highwater find "+shellCommand(args))
}

// words is a repeatable flag.
type words []string

// String gives the flag's value.
func (w *words) String() string { return strings.Join(*w, " ") }

// Set takes one word, or several parted by commas.
func (w *words) Set(text string) error {
	*w = append(*w, strings.Split(text, ",")...)
	return nil
}

// readSetup takes the lines of a lesson or of a file, or those that fit the invariant.
func readSetup(invariants []string, name, file string) (search.Setup, error) {
	switch {
	case name != "" && file != "":
		return nil, errors.New("use -lesson or -setup, not both")
	case name != "":
		l, err := openLesson(name)
		if err != nil {
			return nil, err
		}
		lines, err := l.Opening("")
		return lines, err
	case file != "":
		src, err := readLimited(file, lesson.BytesMax)
		if err != nil {
			return nil, err
		}
		l, err := lesson.ParseLines(file, src)
		if err != nil {
			return nil, err
		}
		return l.Lines(), nil
	}
	return search.SetupFor(invariants...), nil
}

// run searches until something is found, a limit is reached, or somebody presses Ctrl-C.
func (k *finder) run(out io.Writer, line string) (int, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(memoryLimit))
	stop, cancel := signal.NotifyContext(context.Background(), os.Interrupt)
	defer cancel()
	own := make([]search.Worker, k.workers)
	for over := false; !over && stop.Err() == nil; k.report() {
		b := k.search.Batch(64 * k.workers)
		k.expand(b, own)
		over = k.search.Merge(b)
	}
	p := k.search.Progress()
	fmt.Fprintf(out, "# %s\n# %s\n", line, covered(&p))
	if p.End != search.Found {
		return exitFailed, nil
	}
	told, err := foundWords(k.search.Broken())
	if err != nil {
		return exitUsage, err
	}
	text, _ := k.search.Lesson(told)
	fmt.Fprint(out, text)
	return exitOK, nil
}

// expand lets every worker look at one world after another.
func (k *finder) expand(b *search.Batch, own []search.Worker) {
	var next atomic.Int64
	var all sync.WaitGroup
	for w := range own {
		all.Go(func() {
			for i := next.Add(1) - 1; i < int64(b.Len()); i = next.Add(1) - 1 {
				b.Expand(&own[w], int(i))
			}
		})
	}
	all.Wait()
}

// report says how it goes, every few seconds.
func (k *finder) report() {
	if time.Since(k.told) < 3*time.Second {
		return
	}
	k.told = time.Now()
	p := k.search.Progress()
	fmt.Fprintf(os.Stderr, "depth %d: %d states left, %d queued for the next depth; %d "+
		"distinct, %.0f/s\n", p.Steps, p.Waiting, p.Next, p.States,
		float64(p.States)/time.Since(k.began).Seconds())
}

// covered says what was searched.
func covered(p *search.Progress) string {
	size := fmt.Sprintf("%d distinct states, %d commands run", p.States, p.Lines)
	switch p.End {
	case search.Found:
		return fmt.Sprintf("found after %s; no counterexample has fewer than %d commands", size,
			p.Steps)
	case search.Exhausted:
		return fmt.Sprintf("none found in any state reachable within these limits: %s", size)
	case search.StepsReached:
		return fmt.Sprintf("none found in any schedule of up to %d commands: %s", p.Steps, size)
	case search.StatesReached:
		return fmt.Sprintf("none found before the -states limit; searched all schedules of "+
			"up to %d commands and some of %d: %s", p.Steps-1, p.Steps, size)
	default:
		return fmt.Sprintf("interrupted: none found; searched all schedules of up to %d "+
			"commands and some of %d: %s", p.Steps-1, p.Steps, size)
	}
}

// foundWords are what a lesson that was found says, in both languages.
func foundWords(invariant string) (search.Words, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return search.Words{}, err
	}
	say := func(key string, args ...any) lesson.Say {
		return lesson.Say{RU: texts.Say(i18n.RU, key, args...),
			EN: texts.Say(i18n.EN, key, args...)}
	}
	rule := say("invariant." + invariant)
	return search.Words{
		Title: say("found.title", "name", invariant),
		Fault: say("found.fault"),
		Broken: lesson.Say{RU: texts.Say(i18n.RU, "found.broken", "rule", rule.RU),
			EN: texts.Say(i18n.EN, "found.broken", "rule", rule.EN)},
	}, nil
}
