package logdir

import (
	"path/filepath"
	"slices"
	"sync"
	"time"

	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/survey"
)

// Attempts is how often a directory is read before a result that may be a race is accepted.
const Attempts = 3

// Checker inspects directories together with the checkpoints beside them. It parses each
// checkpoint file once, and may be used by several goroutines.
type Checker struct {
	// Options returns the options for a directory. Without it, Kafka's defaults apply. The
	// checkpoints are added, and a negative LogStart is taken from them.
	Options func(*Snapshot) (inspect.Options, error)

	mu     sync.Mutex
	parsed map[string]*parsedCheckpoint
}

// Check inspects a directory and returns the snapshot that the report describes, which the caller
// must close. Beside a running broker, a problem counts only if a later snapshot has it too.
func (c *Checker) Check(d Dir) (*Snapshot, *inspect.Report, error) {
	var earlier []inspect.Finding
	for attempt := 1; ; attempt++ {
		s, err := d.Open()
		if err != nil {
			return nil, nil, err
		}
		options := inspect.Options{Config: log.DefaultConfig(), LogStart: inspect.NoOffset}
		if c.Options != nil {
			options, err = c.Options(s)
			if err != nil {
				s.Close()
				return nil, nil, err
			}
		}
		report := s.inspect(c.Surround(s, options))
		confirmed := slices.ContainsFunc(report.Findings, func(f inspect.Finding) bool {
			return f.Level > inspect.Note && slices.Contains(earlier, f)
		})
		last := attempt == Attempts
		err = s.Err()
		isConclusive := !s.Live || report.Healthy() || confirmed
		if err == nil && (isConclusive || last) {
			return s, report, nil
		}
		s.Close()
		if last {
			return nil, nil, err
		}
		earlier = report.Findings
		sleep(200 * time.Millisecond)
	}
}

// Surround adds to the options what the parent directory says about a partition.
func (c *Checker) Surround(s *Snapshot, o inspect.Options) inspect.Options {
	o.Partial, o.InLogDir = s.Only != "", s.InLogDir && s.Only == ""
	if !o.Partial {
		o.Checkpoints = c.checkpoints(s)
		o.ZooKeeper = o.ZooKeeper || s.usesZooKeeper()
	}
	for _, x := range o.Checkpoints {
		if x.File == survey.StartCheckpoint && o.LogStart < 0 {
			o.LogStart = x.Offset
		}
	}
	o.LogStart = max(o.LogStart, 0)
	return o
}

func (s *Snapshot) inspect(options inspect.Options) *inspect.Report {
	for i, f := range s.Files {
		if s.Wrap != nil && f.Data != nil {
			s.Files[i].Data = s.Wrap(f.Data)
		}
	}
	switch {
	case s.Only == "":
		return inspect.Directory(s.Name, WithoutSettings(s.Files), options)
	case inspect.LooksLikePartitionFile(s.Only):
		return inspect.Directory(s.Only, s.Files, options)
	}
	return inspect.LogFile(s.Files[0], options)
}

// TrimStaleIndexes hides the entries that a truncation left in the active segment's indexes. A
// running broker ignores them and trims them at shutdown, so they must not be loaded or copied.
func (s *Snapshot) TrimStaleIndexes() {
	if !s.Live || s.active(".log") == nil {
		return
	}
	base := inspect.BaseOffset(s.active(".log").Name)
	files := slices.DeleteFunc(slices.Clone(s.Files), func(f inspect.File) bool {
		return inspect.BaseOffset(f.Name) != base && f.Name != log.EpochCheckpointFile
	})
	for _, f := range inspect.Directory(s.Name, files, inspect.Options{Partial: true}).Findings {
		if index := s.active(filepath.Ext(f.File)); f.Key == "index-in-use" && index != nil {
			index.Size = f.Position
		}
	}
}
