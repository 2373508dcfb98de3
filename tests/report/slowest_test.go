package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSlowestIncludesParallelSubtests(t *testing.T) {
	var times timings
	for i := range 12 {
		times.record(event{Action: "pass", Package: "p", Test: fmt.Sprint("Test", i), Elapsed: 1})
	}
	for _, e := range []event{
		{Action: "pass", Test: "TestSerial/a", Elapsed: 20},
		{Action: "fail", Test: "TestSerial", Elapsed: 21},
		{Action: "pause", Test: "TestParallel/a"},
		{Action: "pass", Test: "TestParallel/a", Elapsed: 30},
		{Action: "pass", Test: "TestParallel", Elapsed: 0.5},
		{Action: "fail", Elapsed: 99},
	} {
		e.Package = "p"
		times.record(e)
	}
	var out strings.Builder
	times.printSlowest(&out)
	rows := strings.Split(strings.TrimSpace(out.String()), "\n")[1:]
	require.Len(t, rows, 10)
	require.Equal(t, []string{"   30.5s p TestParallel", "   21.0s p TestSerial"}, rows[:2])
}
