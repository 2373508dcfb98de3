package main

import (
	"bytes"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"highwater/explain/sweep"
	"highwater/publish/savefile"
)

const sweepHelp = `
Runs random simulations for each value of one parameter and counts invariant violations. The
traffic is simulated: the results show the parameter's effect, not production failure rates.

  -runs N          simulations per value (default 200)
  -seed N          seed of the first simulation (default 1)
  -csv F.csv       also write the counts to this file
  -workers N       parallel workers; does not affect the result

Exit status: 0 success, 2 invalid flags or names, or the file cannot be written.

Studies:
`

// runsMax is how many histories are played for each value at most.
const runsMax = 10_000_000

// runSweep counts broken histories by one parameter.
func runSweep(args []string, out io.Writer) (int, error) {
	f := newFlags("sweep")
	runs, seed := f.Int("runs", 200, ""), f.Uint64("seed", 1, "")
	workers, file := f.Int("workers", runtime.NumCPU(), ""), f.String("csv", "", "")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(out, "usage: highwater sweep STUDY [flags]"+sweepHelp)
		for _, s := range sweep.Studies() {
			fmt.Fprintf(out, "  %-9s %s\n", s.Name, s.Asks)
		}
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	var names []string
	for _, s := range sweep.Studies() {
		names = append(names, s.Name)
		if len(rest) != 1 || s.Name != rest[0] {
			continue
		}
		if *runs < 1 || *runs > runsMax || *workers < 1 {
			return exitUsage, fmt.Errorf("-runs must be 1 to %d, and -workers at least 1",
				runsMax)
		}
		if *file != "" { // a name that cannot be written is told before the work, not after it
			if err := savefile.Check(*file); err != nil {
				return exitUsage, plain(err)
			}
		}
		counts, err := rollAll(&s, *runs, *seed, min(*workers, workersMax))
		if err == nil && *file != "" {
			err = writeCounts(*file, &s, counts, *runs)
		}
		if err != nil {
			return exitUsage, err
		}
		printCounts(out, &s, counts, *runs)
		return exitOK, nil
	}
	return exitUsage, fmt.Errorf("specify one study: %s", strings.Join(names, ", "))
}

// rollAll plays every history and counts the broken ones for each value.
func rollAll(s *sweep.Study, runs int, seed uint64, workers int) ([]int64, error) {
	counts := make([]atomic.Int64, len(s.Values))
	var next atomic.Int64
	var failed atomic.Pointer[error]
	var all sync.WaitGroup
	for range workers {
		all.Go(func() {
			for i := int(next.Add(1)) - 1; i < runs*len(counts); i = int(next.Add(1)) - 1 {
				breaks, err := s.Roll(s.Values[i/runs], seed+uint64(i%runs))
				if err != nil {
					failed.Store(&err)
				}
				if breaks {
					counts[i/runs].Add(1)
				}
			}
		})
	}
	all.Wait()
	if err := failed.Load(); err != nil {
		return nil, *err
	}
	out := make([]int64, len(counts))
	for i := range counts {
		out[i] = counts[i].Load()
	}
	return out, nil
}

func writeCounts(name string, s *sweep.Study, counts []int64, runs int) error {
	rows := [][]string{{s.Name, "ms", "broken", "runs"}}
	for i, n := range counts {
		v := s.Values[i]
		rows = append(rows, []string{v.String(), strconv.FormatInt(v.MS(), 10),
			strconv.FormatInt(n, 10), strconv.Itoa(runs)})
	}
	var table bytes.Buffer
	if err := csv.NewWriter(&table).WriteAll(rows); err != nil {
		return err
	}
	return plain(savefile.Write(name, table.Bytes(), 0o666))
}

// printCounts draws a bar for each value.
func printCounts(out io.Writer, s *sweep.Study, counts []int64, runs int) {
	const width = 50
	fmt.Fprintf(out, "%s\n\n", s.Asks)
	for i, v := range s.Values {
		n := int(counts[i])
		fmt.Fprintf(out, "%8s |%-*s| %d of %d\n", v, width,
			strings.Repeat("#", (n*width+runs-1)/runs), n, runs)
	}
	fmt.Fprintln(out, "\nThese results come from simulated traffic. They are not production "+
		"failure rates.")
}
