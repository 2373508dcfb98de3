package inspect

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/log"
)

// prefix is the 20 digits with which the files of a segment begin.
func prefix(base int64) string { return log.FilePrefix(base) }

// The most that is read of a snapshot or a checkpoint at once.
const (
	snapshotMax = 16 << 20
	epochsMax   = 4 << 20
)

// Directory reads the files of a partition directory. Files that go together are found by their
// names; the order of the list does not matter.
func Directory(dir string, files []File, opt Options) *Report {
	d := newDirectory(dir, opt)
	d.checkName()
	files = slices.Clone(files)
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	for i := range files {
		d.sort(&files[i])
	}
	d.forgetGone()
	d.readEpochs()
	d.readSnapshots()
	d.readSegments()
	d.checkCheckpoints()
	d.compare()
	d.whereabouts()
	return d.finish()
}

// LogFile reads a .log whose name does not tell its base offset: that of its first batch is
// taken.
func LogFile(f File, opt Options) *Report {
	d := newDirectory(f.Name, opt)
	d.opt.Partial = true
	d.report.Files = []FileInfo{{Name: f.Name, Kind: KindLog, Size: f.Size}}
	p := &parts{log: &f, nextBase: NoOffset}
	if e, ok, _ := newScanner(&f, false).next(); ok {
		p.base = max(e.BaseOffset, 0)
	}
	d.report.Segments = []Segment{d.segment(p)}
	return d.finish()
}

func newDirectory(name string, opt Options) *directory {
	return &directory{report: &Report{Name: name, cleanedTo: NoOffset},
		walker: walker{opt: opt, expected: NoOffset, again: NoOffset}}
}

// directory is a report in the making.
type directory struct {
	walker
	report    *Report
	segments  []*parts
	staged    []*File
	snapshots []*File
	epochFile *File
	swaps     []swap
	// denied says that a file may not be read, so that what it would explain is not told.
	denied bool
	// live says that a running broker is using the directory.
	live bool
}

// sort puts a file where it belongs.
func (d *directory) sort(f *File) {
	n := parseName(f.Name)
	d.live = d.live || f.Live
	d.report.Files = append(d.report.Files, FileInfo{Name: f.Name, Kind: n.kind, Size: f.Size})
	switch {
	case n.bad:
		d.loadFails = "NumberFormatException: the name of " + f.Name +
			" does not begin with an offset"
		d.found.file(Error, "file-name", f.Name, NoOffset, "the name does not begin with an offset",
			"The broker fails to load the log.")
	case f.Denied:
		d.denied = true
		// LogLoader.removeTempFilesAndCollectSwapFiles asks this of every file, of whatever name.
		d.loadFails = "IOException: Could not read file " + f.Name
		d.found.file(Error, "file-denied", f.Name, NoOffset,
			"permission denied for the current user",
			"If the broker's user cannot read it either, the log fails to load. Nothing is "+
				"truncated or deleted.")
	case f.Fault != "":
		d.found.file(Warning, "file-unreadable", f.Name, NoOffset, f.Fault,
			"The broker ignores entries that are not regular files.")
	case n.kind == KindUnknown && ofQuorum(d.report.Name, f.Name):
	case n.kind == KindUnknown:
		d.found.file(Note, "file-unknown", f.Name, NoOffset, "not a Kafka partition file",
			"The broker ignores it.")
	case n.stage == stageDeleted:
		d.found.file(Note, "file-deleted", f.Name, NoOffset,
			"scheduled for deletion after file.delete.delay.ms", "The broker deletes it at "+
				"the next startup.")
	case n.stage != stagePlain:
		d.staged = append(d.staged, f)
	case n.kind == KindSnapshot:
		d.snapshots = append(d.snapshots, f)
	case n.kind == KindEpochs:
		d.epochFile = f
	case n.kind == KindMetadata:
		d.readMetadata(f)
	default:
		d.part(f, n)
	}
}

// ofQuorum tells the files that a KRaft quorum keeps beside the metadata log: its own state, and
// snapshots of the metadata.
func ofQuorum(dir, name string) bool {
	return dir == "__cluster_metadata-0" &&
		(name == "quorum-state" || strings.HasSuffix(name, ".checkpoint"))
}

// forgetGone drops the segments that retention or the cleaner took after the directory was listed.
func (d *directory) forgetGone() {
	d.segments = slices.DeleteFunc(d.segments, func(p *parts) bool {
		return p.log != nil && p.log.gone() && d.found.vanished(p.log.Name, ErrGone)
	})
}

// part adds a file to its segment.
func (d *directory) part(f *File, n name) {
	// Files come in the order of their names, so those of one segment follow each other.
	last := len(d.segments) - 1
	if last < 0 || d.segments[last].base != n.base {
		last++
		d.segments = append(d.segments, &parts{base: n.base, named: true, nextBase: NoOffset})
	}
	p := d.segments[last]
	switch n.kind {
	case KindLog:
		p.log = f
	case KindIndex:
		p.index = f
	case KindTimeIndex:
		p.time = f
	case KindTxnIndex:
		p.txn = f
	}
}

// readSegments walks over the logs in order.
func (d *directory) readSegments() {
	d.segments = slices.DeleteFunc(d.segments, func(p *parts) bool {
		if p.log != nil {
			return false
		}
		for _, f := range []*File{p.index, p.time, p.txn} {
			if f != nil && !d.denied {
				d.found.file(Warning, "index-orphan", f.Name, NoOffset,
					"the index has no matching .log file", "The broker deletes it at the "+
						"next startup. Unless the broker was deleting this segment, its records "+
						"were lost or not copied.")
			}
		}
		return true
	})
	for i, p := range d.segments {
		if i+1 < len(d.segments) {
			p.nextBase = d.segments[i+1].base
		}
	}
	if len(d.segments) > 0 && !d.opt.Partial {
		d.first = d.segments[0]
	}
	for _, p := range d.segments {
		d.report.Segments = append(d.report.Segments, d.segment(p))
	}
	if len(d.segments) == 0 && !d.opt.Partial && !d.found.incomplete && d.loadFails == "" {
		d.found.file(Warning, "log-missing", d.report.Name, NoOffset, "the directory has no "+
			".log file",
			"A broker creates an empty segment at the log start offset.")
	}
	d.readStaged()
}

// small reads a whole small file.
func (d *directory) small(f *File, most int64) ([]byte, bool) {
	if f.Size > most {
		d.found.file(Warning, "file-large", f.Name, NoOffset,
			fmt.Sprintf("too large to check (%d bytes)", f.Size),
			"The broker reads the whole file at startup.")
		return nil, false
	}
	w := window{f: f}
	p, err := w.at(0, int(f.Size))
	if d.found.vanished(f.Name, err) {
		return nil, false
	}
	if err != nil {
		d.found.file(Error, "file-unreadable", f.Name, NoOffset,
			"the file cannot be read: "+err.Error(), "The log directory goes offline.")
		return nil, false
	}
	return p, true
}

func (d *directory) readEpochs() {
	if d.epochFile == nil {
		return
	}
	p, ok := d.small(d.epochFile, epochsMax)
	if !ok {
		return
	}
	cache, err := log.ParseEpochs(p)
	if err != nil {
		at, what := place(err)
		d.loadFails = what
		d.found.file(Error, "epochs-file", epochsName, at, what,
			"The log fails to load with an IOException, and the log directory goes offline. "+
				"If another broker is the leader, see highwater explain "+
				"rebuild-in-place. Otherwise back up the partition directory outside "+
				"log.dirs, because it may be the only copy.")
		return
	}
	d.report.Epochs = cache.Entries
	text := epochText(cache.Entries)
	if len(p) > 0 && strings.ReplaceAll(string(p), "\r\n", "\n") != text {
		at := 0
		for at < min(len(p), len(text)) && p[at] == text[at] {
			at++
		}
		d.found.file(Note, "epochs-text", epochsName, int64(at),
			"the formatting differs from what a broker writes", "The broker still reads the "+
				"same entries.")
	}
	for i := 1; i < len(cache.Entries); i++ {
		a, b := cache.Entries[i-1], cache.Entries[i]
		if b.StartOffset <= a.StartOffset {
			d.found.file(Warning, "epochs-order", epochsName, NoOffset,
				fmt.Sprintf("epoch %d starts at offset %d, but the earlier epoch %d starts "+
					"at %d", b.Epoch,
					b.StartOffset, a.Epoch, a.StartOffset),
				"Followers may get the wrong end offset for an epoch.")
			return
		}
	}
	d.epochs = cache.Entries
}

// epochText is the file as a broker writes it (CheckpointFile.write).
func epochText(entries []log.EpochEntry) string {
	var b strings.Builder
	fmt.Fprintf(&b, "0\n%d\n", len(entries))
	for _, e := range entries {
		fmt.Fprintf(&b, "%d %d\n", e.Epoch, e.StartOffset)
	}
	return b.String()
}

// place takes a log.LoadError apart.
func place(err error) (at int64, what string) {
	var e *log.LoadError
	if errors.As(err, &e) {
		return e.Position, e.Class.String() + ": " + e.Text
	}
	return NoOffset, err.Error()
}

// readSnapshots counts the producers of the snapshots. What is known before the first batch comes
// from them too: nothing if the log begins at 0, otherwise the snapshot at the first base.
func (d *directory) readSnapshots() {
	first := int64(-1)
	for _, p := range d.segments {
		if p.log != nil && (first < 0 || p.base < first) {
			first = p.base
		}
	}
	d.producers.complete = first == 0 && !d.found.incomplete
	for _, f := range d.snapshots {
		offset := parseName(f.Name).base
		info := Snapshot{File: f.Name, Offset: offset}
		p, ok := d.small(f, snapshotMax)
		if !ok {
			continue
		}
		seeds := offset == first && first > 0
		err := log.Snapshot{Offset: offset, Data: p}.Each(func(e *log.Producer) error {
			if info.Producers++; seeds {
				d.seed(e)
			}
			return nil
		})
		if err != nil {
			at, what := place(err)
			info.Bad = true
			d.found.file(Warning, "snapshot-corrupt", f.Name, at, what,
				"At startup the broker deletes it and rebuilds producer state from an older "+
					"snapshot, or from the start of the log.")
		} else if seeds {
			d.producers.complete = d.producers.dropped == 0
		}
		d.report.Snapshots = append(d.report.Snapshots, info)
	}
}

// seed takes a producer that was there before the first batch.
func (d *directory) seed(e *log.Producer) {
	if p := d.producers.producer(e.ID); p != nil {
		p.Epoch = e.Epoch
		if e.TxnFirstOffset >= 0 {
			d.producers.begin(p, e.TxnFirstOffset)
		}
	}
}

// compare looks at what only all files together tell.
func (d *directory) compare() {
	segments := d.report.Segments
	if len(segments) == 0 || d.opt.Partial {
		return
	}
	d.oddTimes()
	if d.denied || d.found.incomplete {
		return
	}
	d.openTransactions()
	end := segments[len(segments)-1].next
	for i, s := range d.report.Snapshots {
		isBase := slices.ContainsFunc(segments, func(x Segment) bool { return x.Base == s.Offset })
		newest := i == len(d.report.Snapshots)-1
		switch {
		case s.Offset > end && d.intact():
			d.found.file(Warning, "snapshot-beyond", s.File, NoOffset,
				fmt.Sprintf("the snapshot was taken at offset %d, but the log ends at %d",
					s.Offset, end),
				"Either the end of the log was lost, or the files were read or copied at "+
					"different times. At startup the broker deletes the snapshot and uses "+
					"an older one.")
		case !isBase && !(newest && s.Offset > segments[len(segments)-1].Base):
			d.found.file(Note, "snapshot-stray", s.File, NoOffset, "no segment has this "+
				"base offset",
				"The broker deletes it at the next startup.")
		}
	}
	if d.beforeEpochs > 0 && d.epochs[0].StartOffset != d.opt.LogStart {
		d.found.file(Note, "epochs-start", epochsName, NoOffset,
			fmt.Sprintf("%s before the first epoch entry, which starts at offset %d",
				plural(d.beforeEpochs, "batch is", "batches are"), d.epochs[0].StartOffset),
			"This is normal after the log start offset has advanced.")
	}
	last := len(d.epochs) - 1
	if last >= 0 && d.epochs[last].StartOffset > end && d.intact() {
		d.found.file(Warning, "epochs-beyond", epochsName, NoOffset,
			fmt.Sprintf("epoch %d begins at %d, but the log ends at %d", d.epochs[last].Epoch,
				d.epochs[last].StartOffset, end),
			"The broker drops the entry at startup.")
	}
	d.checkStart()
	d.reportGaps()
	d.silentEnd(end)
}

// silentEnd tells that the last offsets hold nothing for consumers. Those who commit the offset
// after their last record never reach the end.
func (d *directory) silentEnd(end int64) {
	silent := end - d.heard
	if silent <= 0 || d.heard == 0 || !d.intact() || d.report.Name == "__cluster_metadata-0" {
		return
	}
	segments := d.report.Segments
	d.found.file(Note, "log-silent-end", segments[len(segments)-1].File, NoOffset,
		fmt.Sprintf("%s only transaction markers or batches emptied by compaction",
			plural(silent, "offset at the end holds",
				"offsets at the end hold")),
		fmt.Sprintf("A group that commits the last record's offset + 1 shows a constant lag "+
			"of %d. Commit the consumer's position to avoid this.", silent))
}

// intact tells that no damage hides where the log ends.
func (d *directory) intact() bool {
	return !slices.ContainsFunc(d.report.Segments, func(s Segment) bool {
		return s.Result != "end"
	})
}

// whereabouts tells what the name of the directory and a missing topic id mean to a broker.
func (d *directory) whereabouts() {
	if d.opt.Partial {
		return
	}
	for _, x := range []struct{ suffix, what, kafka string }{
		{"-delete", "the replica is marked for deletion: its topic was deleted or the " +
			"partition was reassigned", "The broker deletes the directory after " +
			"file.delete.delay.ms."},
		{"-future", "the replica is being moved between log directories",
			"It replaces the current replica once it has caught up."},
		{"-stray", "stray replica: the cluster metadata did not assign it to this broker",
			"The broker does not serve it."},
	} {
		if strings.HasSuffix(d.report.Name, x.suffix) {
			d.found.file(Note, "directory-name", d.report.Name, NoOffset, x.what, x.kafka)
			return
		}
	}
	if !d.opt.ZooKeeper && !slices.ContainsFunc(d.report.Files, func(f FileInfo) bool {
		return f.Kind == KindMetadata
	}) {
		d.found.file(Note, "metadata-missing", d.report.Name, NoOffset,
			"there is no "+metadataName+" with the topic id",
			"A KRaft broker treats the directory as a stray replica and deletes it "+
				"(KAFKA-16814). Back it up before starting the broker. If it belongs to the "+
				"current topic, restore the file with the lines `version: 0` and `topic_id: "+
				"ID`, using the ID from kafka-topics.sh --describe.")
	}
}

func (d *directory) finish() *Report {
	r := d.report
	r.Producers, r.MoreProducers = d.producers.list, d.producers.dropped
	slices.SortFunc(r.Producers, func(a, b Producer) int { return cmp.Compare(a.ID, b.ID) })
	r.Compacted = d.compacted
	r.recoveryPoint, _ = d.opt.checkpoint(recoveryCheckpoint)
	d.listUnchecked()
	r.Findings, r.MoreFindings, r.Worst = d.found.list, d.found.more, d.found.worst
	r.Interval = d.opt.Config.IndexIntervalBytes
	segments := d.afterSwaps()
	r.Clean, r.Crash = outcomes(segments, d.opt.LogStart)
	if r.Clean.Fails == "" {
		r.Clean.Fails = d.replayFailure(segments, r.Clean.End)
	}
	if d.loadFails != "" {
		r.Clean, r.Crash = Outcome{Fails: d.loadFails}, Outcome{Fails: d.loadFails}
	}
	return r
}
