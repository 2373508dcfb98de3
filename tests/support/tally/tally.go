package tally

import (
	"flag"
	"testing"
)

// Counter counts comparisons.
type Counter struct{ n int }

// Add counts n comparisons.
func (c *Counter) Add(n int) { c.n += n }

// If counts one comparison if the condition holds, and returns the condition.
func (c *Counter) If(condition bool) bool {
	if condition {
		c.n++
	}
	return condition
}

// AtLeast returns a counter that must reach perHundred for every 100 cases that rapid draws. The
// minimum must hold for any seed, so choose about half of the count that go test -v logs.
func AtLeast(t testing.TB, perHundred int, what string) *Counter {
	c := &Counter{}
	t.Cleanup(func() {
		t.Logf("%s: %d", what, c.n)
		if want := minimum(perHundred); c.n < want && !t.Failed() && !t.Skipped() {
			t.Errorf("%s: only %d, want at least %d", what, c.n, want)
		}
	})
	return c
}

func minimum(perHundred int) int {
	cases := 100
	if f := flag.Lookup("rapid.checks"); f != nil {
		cases = f.Value.(flag.Getter).Get().(int)
	}
	if testing.Short() {
		cases /= 5 // as rapid does
	}
	if cases < 100 {
		cases /= 4 // small samples vary more
	}
	return perHundred * cases / 100
}
