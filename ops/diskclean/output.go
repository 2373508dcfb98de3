package diskclean

import (
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"time"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/ops/savedir"
)

// output writes the compacted partition. The zero value discards it.
type output struct {
	dir, staging string
	current      *os.File
	// cleaned lists the staged files of each cleaned segment.
	cleaned map[int64][]string
	// undo lists what to remove after a failure, children first.
	undo []string
}

func (o *output) create(dir string) {
	for path := filepath.Clean(dir); path != filepath.Dir(path); path = filepath.Dir(path) {
		if _, err := os.Lstat(path); !os.IsNotExist(err) {
			break
		}
		o.undo = append(o.undo, path)
	}
	staging, err := savedir.Begin(dir)
	check(err)
	o.dir, o.staging, o.cleaned = dir, staging, map[int64][]string{}
}

// discard removes everything that has not been published. It runs while another error is reported.
func (o *output) discard() {
	if o.current != nil {
		o.current.Close()
	}
	if o.dir != "" {
		savedir.Discard(o.dir)
	}
	for _, path := range o.undo {
		os.Remove(path)
	}
}

func (o *output) open(name string) {
	if o.current == nil {
		var err error
		o.current, err = os.OpenFile(filepath.Join(o.staging, name),
			os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		check(err)
	}
}

func (o *output) write(data []byte) {
	_, err := o.current.Write(data)
	check(err)
}

func (o *output) close() {
	if f := o.current; f != nil {
		o.current = nil
		check(f.Close())
	}
}

// complete writes a file, or the rest of the open one.
func (o *output) complete(name string, modified int64, pieces iter.Seq[[]byte]) error {
	o.open(name)
	for piece := range pieces {
		o.write(piece)
	}
	o.close()
	at := time.UnixMilli(modified)
	return os.Chtimes(filepath.Join(o.staging, name), at, at)
}

func (o *output) Write(base int64, data []byte) {
	if o.dir != "" && len(data) > 0 {
		o.open(fmt.Sprintf("%020d.log%s", base, log.SuffixCleaned))
		o.write(data)
	}
}

func (o *output) Finish(s *log.Segment) {
	if o.dir == "" {
		return
	}
	check(s.EachFile(func(name string, modified int64, pieces iter.Seq[[]byte]) error {
		o.cleaned[s.BaseOffset] = append(o.cleaned[s.BaseOffset], name)
		return o.complete(name, modified, pieces)
	}))
}

// publish copies the files that the pass left alone, then moves all files into place. The output
// of a group that failed is left out.
func (o *output) publish(l *log.Log, plan *cleaner.Plan) {
	o.close()
	staged := map[string]string{}
	for _, g := range plan.Groups {
		for _, s := range g.Cleaned {
			for _, name := range o.cleaned[s.BaseOffset] {
				staged[strings.TrimSuffix(name, log.SuffixCleaned)] = name
			}
		}
	}
	check(l.EachFile(func(name string, modified int64, pieces iter.Seq[[]byte]) error {
		if staged[name] != "" {
			return nil
		}
		staged[name] = name
		return o.complete(name, modified, pieces)
	}))
	check(savedir.Publish(o.dir, staged))
	o.dir, o.undo = "", nil
}
