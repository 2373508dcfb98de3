package main

import (
	"fmt"
	"io"
	"strings"
)

const slowestCount = 10

// timings adds up the seconds spent in each top-level test. The zero value is ready to use.
type timings struct {
	seconds  map[string]float64
	parallel map[string]bool
}

// record notes an event. Go leaves parallel subtests out of their parent's time, so they are added.
func (t *timings) record(e event) {
	if e.Test == "" {
		return
	}
	if t.seconds == nil {
		t.seconds, t.parallel = map[string]float64{}, map[string]bool{}
	}
	top, _, isSubtest := strings.Cut(e.Test, "/")
	key := e.Package + " " + e.Test
	switch e.Action {
	case "pause":
		t.parallel[key] = true
	case "pass", "fail":
		if !isSubtest || t.parallel[key] {
			t.seconds[e.Package+" "+top] += e.Elapsed
		}
	}
}

func (t *timings) printSlowest(out io.Writer) {
	names := largestFirst(t.seconds)
	fmt.Fprintln(out, "slowest tests:")
	for _, name := range names[:min(len(names), slowestCount)] {
		fmt.Fprintf(out, "%7.1fs %s\n", t.seconds[name], name)
	}
}
