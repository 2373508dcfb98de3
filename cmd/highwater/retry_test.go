package main

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"highwater/ops/diskclean"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

func TestRetryAfterATruncation(t *testing.T) {
	for _, x := range []struct {
		cause, want               error
		failures, bytes, attempts int
	}{
		{inspect.ErrGone, nil, 1, 10, 2},
		{diskclean.ErrChanged, nil, 2, 10, 3},
		{logdir.ErrChanged, logdir.ErrChanged, 9, 10, logdir.Attempts},
		{inspect.ErrGone, logdir.ErrChanged, 1, heldOutput + 1, 1},
		{io.ErrShortWrite, io.ErrShortWrite, 1, 10, 1},
	} {
		var out strings.Builder
		c, attempts := &cleaning{hw: -1}, 0
		_, err := c.retry(&out, func(w io.Writer) (int, error) {
			require.Equal(t, &cleaning{hw: -1}, c)
			c.hw, c.read = 5, []string{"checkpoint"}
			fmt.Fprint(w, strings.Repeat("x", x.bytes))
			attempts++
			if attempts <= x.failures {
				return exitUsage, fmt.Errorf("segment: %w", x.cause)
			}
			return exitOK, nil
		})
		require.ErrorIs(t, err, x.want)
		require.Equal(t, x.attempts, attempts)
		require.Equal(t, x.bytes, out.Len())
	}
}

func TestCompareWaitsForTheOldLeaderToTruncate(t *testing.T) {
	for lasts, want := range map[time.Duration]bool{0: false, 1500 * time.Millisecond: false,
		time.Minute: true} {
		var clock time.Duration
		var diverged bool
		logdir.Confirm(func(d time.Duration) { clock += d }, func() bool {
			diverged = clock < lasts
			return diverged
		})
		require.Equal(t, want, diverged, lasts)
	}
}
