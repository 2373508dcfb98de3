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
	"runtime/metrics"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"highwater/assets"
	"highwater/book/accident"
	"highwater/book/lesson"
	"highwater/explain/search"
	"highwater/text/i18n"
)

const findHelp = `
Searches for the shortest schedule of commands and faults that violates any of the given
invariants. Prints it as a lesson, which you can play with highwater run or open in the browser.

With -lesson and no invariant, attacks every design of a level, and prints the verdicts as lines to
put at the end of its file. That takes only -steps, -states (default 200000), -memory and -workers.

  -lesson L        start with a lesson's cluster, topics and clients (default: a small cluster)
  -setup FILE      start with the commands in a file
  -coordinated     enable coordinated compaction
  -faults LIST     maximum count of each fault per schedule (default stop=1): kill, stop, pause,
                   cut, drop, delay, elect, member (add or remove a replica)
  -repeat N        maximum uses of each client command (default 1; one more for transactions)
  -without RULE    disable a protocol rule; repeatable
  -steps N         maximum commands per schedule (default 12)
  -states N        maximum distinct states (default 2000000)
  -memory MB       memory budget; at it the search stops and prints its depth (default 512)
  -workers N       parallel workers; does not affect the result
  -moves           list the candidate commands and exit

Invariants:
%s
%s

Exit status: 0 a schedule was found, 1 none was found within the printed bounds, 2 invalid flags.
For a level: 0 all verdicts are printed, 1 a search was cut short or an accident is unexplained.`

// Bounds of -memory, in megabytes.
const (
	findMemoryMin = 64
	findMemoryMax = 1_000_000
)

// A worker's share of a batch. Long runs replay fewer commands; many runs keep all workers busy.
const (
	statesPerWorker = 512
	runsPerWorker   = 16
)

// workersMax bounds -workers: more of them than processors only take memory.
const workersMax = 256

// finder is a search from the command line.
type finder struct {
	search   *search.Search
	workers  int
	memoryMB int
	began    time.Time
	told     time.Time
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
	f.IntVar(&o.MemoryMB, "memory", search.DefaultMemoryMB, "")
	f.IntVar(&o.Repeats, "repeat", 1, "")
	var without words
	f.Var(&without, "without", "")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		return printFindHelp(out)
	}
	if err != nil {
		return exitUsage, err
	}
	if len(rest) == 0 && *name == "" {
		return exitUsage, errNoInvariant
	}
	if *workers < 1 || o.Steps < 1 || o.States < 1 || o.Repeats < 1 {
		return exitUsage, errors.New("-workers, -steps, -states and -repeat must be at least 1")
	}
	if o.MemoryMB < findMemoryMin || o.MemoryMB > findMemoryMax {
		return exitUsage, fmt.Errorf("-memory %d: expected megabytes, from %d to %d", o.MemoryMB,
			findMemoryMin, findMemoryMax)
	}
	k := finder{workers: min(*workers, workersMax), memoryMB: o.MemoryMB}
	if len(rest) == 0 {
		return k.judgeLevel(out, *name, f, o)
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
	k.search = s
	status, err := k.run(out, "highwater find "+shellCommand(args))
	if status == exitFailed {
		return printSearched(out, o)
	}
	return status, err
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

// work searches until something is found, a limit is reached, or somebody presses Ctrl-C. A worker
// takes so many states at a time.
func (k *finder) work(share int) search.Progress {
	k.began = time.Now()
	k.told = k.began
	// Little is live, so collect rarely: the heap limit bounds the garbage.
	defer debug.SetGCPercent(debug.SetGCPercent(1600))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(k.heapLimit()))
	interrupt, cancel := signal.NotifyContext(context.Background(), os.Interrupt)
	defer cancel()
	own := make([]search.Worker, k.workers)
	for over := k.search.Progress().End != search.Open; !over; k.report() {
		b := k.search.Batch(share * k.workers)
		over = !k.expand(interrupt, b, own) || k.search.Merge(b)
	}
	p := k.search.Progress()
	if p.End == search.Open && interrupt.Err() == nil {
		p.End = search.MemoryReached
	}
	return p
}

// run prints what the search for an invariant finds.
func (k *finder) run(out io.Writer, line string) (int, error) {
	p := k.work(statesPerWorker)
	fmt.Fprintf(out, "# %s\n# %s\n", line, k.covered(&p))
	if p.End != search.Found {
		return exitFailed, nil
	}
	told, err := foundWords(k.search.Schedule().Invariant)
	if err != nil {
		return exitUsage, err
	}
	fmt.Fprint(out, accident.Lesson(k.search.Schedule(), told))
	return exitOK, nil
}

// expand shares a batch among the workers in runs of consecutive states, which have most of their
// schedule in common. It returns false if an interrupt or a full heap left the batch unfinished.
func (k *finder) expand(interrupt context.Context, b *search.Batch, own []search.Worker) bool {
	size := b.Len()/(runsPerWorker*len(own)) + 1
	var next, done atomic.Int64
	var all sync.WaitGroup
	for w := range own {
		all.Go(func() {
			for !k.heapFull() {
				from := int(next.Add(1)-1) * size
				for i := from; i < from+size; i++ {
					if i >= b.Len() || interrupt.Err() != nil {
						return
					}
					b.Expand(&own[w], i)
					done.Add(1)
				}
			}
		})
	}
	all.Wait()
	return int(done.Load()) == b.Len()
}

// heapLimit is the budget without the program's code and a margin, because the limit is soft.
func (k *finder) heapLimit() int64 { return int64(k.memoryMB)*1e6*7/8 - 20e6 }

// heapFull catches what the search's estimate cannot know: a set-up with very large states, or many
// workers that each hold some. It leaves a quarter of the heap for garbage.
func (k *finder) heapFull() bool {
	over := func() bool {
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(live)
		return int64(live[0].Value.Uint64()) > k.heapLimit()*3/4
	}
	if !over() {
		return false
	}
	runtime.GC() // the figure includes what was allocated during the last collection
	return over()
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
func (k *finder) covered(p *search.Progress) string {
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
	case search.MemoryReached:
		return fmt.Sprintf("stopped at the memory budget of %d MB (-memory); searched all "+
			"schedules of up to %d commands, and a longer one may still fail: %s", k.memoryMB,
			p.Steps-1, size)
	default:
		return fmt.Sprintf("interrupted: none found; searched all schedules of up to %d "+
			"commands and some of %d: %s", p.Steps-1, p.Steps, size)
	}
}

// foundWords are what a lesson that was found says, in both languages.
func foundWords(invariant string) (accident.Words, error) {
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return accident.Words{}, err
	}
	say := func(key string, args ...any) lesson.Say {
		return lesson.Say{RU: texts.Say(i18n.RU, key, args...),
			EN: texts.Say(i18n.EN, key, args...)}
	}
	rule := say("invariant." + invariant)
	return accident.Words{
		Title: say("found.title", "name", invariant),
		Fault: say("found.fault"),
		Broken: lesson.Say{RU: texts.Say(i18n.RU, "found.broken", "rule", rule.RU),
			EN: texts.Say(i18n.EN, "found.broken", "rule", rule.EN)},
	}, nil
}
