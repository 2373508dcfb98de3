package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"highwater/ops/advice"
)

const recordings = "ops/advice/testdata/"

// The situations differ in their fault. In each, the operator rebuilds broker 1's replica.
const (
	met       = "met"       // that replica leads, and has a hole
	broken    = "broken"    // another one has the hole, and the operator ignores the failed check
	compacted = "compacted" // that replica has a hole, and has cleaned further than the leader
)

var situations = []string{met, broken, compacted}

func main() {
	binary := flag.String("highwater", "", "the program to use, instead of building it")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := recordAll(ctx, flag.Args(), *binary)
	stop()
	if err != nil {
		log.Fatal(err)
	}
}

func recordAll(ctx context.Context, chosen []string, binary string) error {
	if len(chosen) == 0 {
		chosen = situations
	}
	for _, situation := range chosen {
		if !slices.Contains(situations, situation) {
			return fmt.Errorf("expected one of %q, not %q", situations, situation)
		}
	}
	tools, err := installTools(binary)
	if err != nil {
		return err
	}
	defer os.RemoveAll(tools.dir)
	for _, situation := range chosen {
		r := &run{ctx: ctx, tools: tools, procedure: advice.Find("rebuild-replica"),
			situation: situation, broken: situation == broken}
		if err := r.isolate(r.record); err != nil {
			return err
		}
	}
	return nil
}

// isolate gives some work a directory, and ends its cluster whatever happens.
func (r *run) isolate(work func()) (err error) {
	defer func() {
		r.shutDown()
		switch stopped := recover().(type) {
		case nil:
			err = os.RemoveAll(r.dir)
		case failure:
			err = fmt.Errorf("%s: %w; its files are in %s", r.name(), stopped.error, r.dir)
		default:
			panic(stopped)
		}
	}()
	r.begin()
	work()
	return nil
}

func (r *run) record() {
	r.boot()
	r.causeFault()
	r.rebuild()
	r.epilogue()
	must(os.WriteFile(recordings+r.name()+".txt", []byte(r.transcript.String()), 0o644))
}

// failure ends one run, from any depth.
type failure struct{ error }

func must(err error) {
	if err != nil {
		panic(failure{err})
	}
}
