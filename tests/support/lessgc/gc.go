package lessgc

import (
	"os"
	"runtime/debug"
	"slices"
	"strings"
)

// gcPercent trades memory for time: the tests allocate much, and keep little.
const gcPercent = 400

// Benchmarks measure the product with Go's own setting, and GOGC still decides if it is set.
func init() {
	isBench := func(arg string) bool { return strings.HasPrefix(arg, "-test.bench") }
	if os.Getenv("GOGC") == "" && !slices.ContainsFunc(os.Args, isBench) {
		debug.SetGCPercent(gcPercent)
	}
}
