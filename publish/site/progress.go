package site

import (
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"highwater/publish/launch"
)

// progress prints the stages of a build. It writes whole lines, so it also reads well in a CI log.
type progress struct {
	out         io.Writer
	start       time.Time
	done, total atomic.Int64 // files in the current stage
}

func newProgress(out io.Writer) *progress { return &progress{out: out, start: time.Now()} }

func (p *progress) expect(files int) { p.total.Store(int64(files)) }

func (p *progress) advance() { p.done.Add(1) }

func (p *progress) printf(format string, args ...any) {
	launch.Report(p.out, time.Since(p.start), fmt.Sprintf(format, args...))
}

// stage runs work and reports on it every few seconds until it returns.
func (p *progress) stage(title string, work func() error) error {
	p.done.Store(0)
	p.total.Store(0)
	p.printf("%s", title)
	result := make(chan error)
	go func() { result <- work() }()
	ticker := time.NewTicker(launch.ProgressInterval)
	defer ticker.Stop()
	for {
		select {
		case err := <-result:
			return err
		case <-ticker.C:
			if total := p.total.Load(); total > 0 {
				p.printf("  %d of %d files", p.done.Load(), total)
			} else {
				p.printf("  still working")
			}
		}
	}
}
