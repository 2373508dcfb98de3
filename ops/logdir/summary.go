package logdir

import (
	"cmp"
	"slices"

	"highwater/ops/inspect"
)

// Summary is one line of a log directory's overview.
type Summary struct {
	Dir Dir
	// Err is set if the directory could not be read.
	Err   error
	Level inspect.Level
	// Problems are the warnings and errors, errors first.
	Problems []inspect.Finding
	// Unchecked lists what the directory cannot show.
	Unchecked  []inspect.Unchecked
	Segments   int
	Bytes      int64
	Start, End int64
	Live       bool
	// Incomplete says that some files changed and could not be read, as happens in a browser.
	Incomplete bool

	// loadFails and lost describe a restart after a crash. Offsets that only a checkpoint still
	// knows count as lost.
	loadFails bool
	lost      int64
}

// Summarize checks a directory.
func (c *Checker) Summarize(d Dir) Summary {
	if _, ok := inspect.PartitionName(d.Name); !ok && d.InLogDir {
		d.open, d.files = nil, nil // only the name matters, and lost+found is not readable
	}
	snapshot, r, err := c.Check(d)
	if err != nil {
		return Summary{Dir: d, Err: err, Level: inspect.Error}
	}
	defer snapshot.Close()
	s := Summary{Level: r.Worst, Dir: d, Segments: len(r.Segments), Live: snapshot.Live,
		Unchecked: r.Unchecked, loadFails: r.Crash.Fails != "", lost: r.Crash.Lost}
	for _, level := range []inspect.Level{inspect.Error, inspect.Warning} {
		for _, f := range r.Findings {
			s.Incomplete = s.Incomplete || f.Key == "file-gone"
			if f.Key == "recovery-point-beyond" || f.Key == "high-watermark-beyond" {
				s.lost = max(s.lost, f.Last-f.First+1)
			}
			if f.Level == level {
				s.Problems = append(s.Problems, f)
			}
		}
	}
	for i := range r.Segments {
		segment := &r.Segments[i]
		s.Bytes += segment.Size
		s.Start, s.End = r.Segments[0].Base, max(s.End, segment.Base, segment.Last+1)
	}
	return s
}

// WorstFirst orders summaries by severity, then by the offsets that are lost or that recovery would
// lose.
func WorstFirst(a, b Summary) int {
	return cmp.Or(cmp.Compare(b.severity(), a.severity()), cmp.Compare(b.lost, a.lost),
		cmp.Compare(a.Dir.Name, b.Dir.Name), cmp.Compare(a.Dir.Path, b.Dir.Path))
}

func (s *Summary) severity() inspect.Level {
	if s.loadFails {
		return inspect.Error + 1
	}
	return s.Level
}

// Damage reports whether a finding is about the files themselves. The other problems are faithfully
// stored, and so leave an answer about compaction or retention valid.
func Damage(f inspect.Finding) bool {
	return f.Level > inspect.Note && !slices.Contains([]string{"time-far-ahead", "time-far-back",
		"txn-hanging", "log-old-format"}, f.Key)
}
