package main

import (
	"bufio"
	"errors"
	"io"

	"highwater/ops/diskclean"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

// heldOutput is how much output is buffered, so that a failed attempt can be discarded.
const heldOutput = 64 << 10

type watchedWriter struct {
	io.Writer
	used bool
}

func (w *watchedWriter) Write(p []byte) (int, error) {
	w.used = true
	return w.Writer.Write(p)
}

// retry starts a command over if a broker truncates or deletes a file that it is reading, unless
// some of its output has been printed. Each attempt reads the checkpoints again, but not the
// settings, which may come from stdin.
func (c *cleaning) retry(out io.Writer, run func(io.Writer) (int, error)) (int, error) {
	start, hw, checkpoint := c.start, c.hw, c.checkpoint
	for attempt := 1; ; attempt++ {
		watched := &watchedWriter{Writer: out}
		w := bufio.NewWriterSize(watched, heldOutput)
		status, err := run(w)
		if errors.Is(err, inspect.ErrGone) || errors.Is(err, diskclean.ErrChanged) {
			err = logdir.ErrChanged
		}
		if errors.Is(err, logdir.ErrChanged) && !watched.used && attempt < logdir.Attempts {
			c.start, c.hw, c.checkpoint, c.read = start, hw, checkpoint, nil
			continue
		}
		if flushErr := w.Flush(); err == nil && flushErr != nil {
			return exitUsage, flushErr
		}
		return status, err
	}
}
