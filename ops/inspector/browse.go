package inspector

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"highwater/ops/inspect"
	"highwater/ops/logdir"
	"highwater/ops/survey"
)

// overview is the list of all directories in the user's input.
type overview struct {
	// rows holds the checked directories, worst first, and then the others.
	rows    []logdir.Summary
	checked int
	// first is the top row on the screen.
	first            int
	visible, stopped bool

	checker *logdir.Checker
	// agreements has an entry for each name that several directories share.
	agreements map[string]agreement
	// pasted are the settings with which replicas are compared.
	pasted string
	// absent are the partitions that a checkpoint lists without a directory.
	absent []string
}

// Browse opens one partition with all its replicas, or lists the directories if there are several
// partitions.
func Browse(o Options, dirs []logdir.Dir) (*Desk, error) {
	d, err := newDesk(o)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(dirs) > 0 && len(named(dirs, dirs[0].Name)) == len(dirs) {
		err = d.openReplicas(dirs)
		inLogDir := slices.ContainsFunc(dirs, func(d logdir.Dir) bool { return d.InLogDir })
		// Only the list can say what is wrong with a replica that has lost all its segments.
		if !inLogDir || len(d.scene.Copies) == len(dirs) {
			if err != nil {
				return nil, err
			}
			d.refresh()
			return d, nil
		}
	}
	d.scene.Copy, d.scene.overview.visible, d.scene.Note = &Copy{Map: survey.New(nil)}, true, ""
	d.scene.overview.listDirectories(dirs)
	d.refresh()
	return d, nil
}

func named(dirs []logdir.Dir, name string) []logdir.Dir {
	return slices.DeleteFunc(slices.Clone(dirs), func(d logdir.Dir) bool { return d.Name != name })
}

// AddReplicas compares the open partition with the directories of the same name, and reports
// whether there were any. With anyName, the first directory is taken if no name matches.
func (d *Desk) AddReplicas(dirs []logdir.Dir, anyName bool) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := &d.scene
	replicas := named(dirs, s.Name)
	if len(replicas) == 0 && anyName {
		replicas = dirs[:min(len(dirs), 1)]
	}
	if len(replicas) == 0 || s.overview.visible {
		return false
	}
	d.version++
	s.Note = ""
	for _, dir := range replicas {
		differ, certain := dir.OtherPartition(s.Copies[0].dir)
		if differ {
			s.Note = s.say("same.two-partitions", "a", plain(s.Copies[0].Name),
				"b", plain(dir.Name))
		}
		if certain {
			continue
		}
		if err := d.layDir(dir); err != nil {
			s.Note = d.describe(err)
		}
	}
	d.turn(0)
	d.selectTopic() // a new replica may bring saved settings
	s.Care.Tab, s.Match = Copies, Match{Chosen: -1}
	d.refresh()
	return true
}

// Reject shows why some input could not be opened, and returns that text.
func (d *Desk) Reject(err error) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.version++
	d.scene.Note, d.scene.Look.Words = d.describe(err), 0
	return d.scene.Note
}

func (d *Desk) describe(err error) string {
	s := &d.scene
	if e, ok := errors.AsType[*logdir.FormatError](err); ok {
		key := "input." + string(e.Format)
		if !s.Texts.Has(key) {
			key = "input.other-archive"
		}
		return s.say(key, "name", plain(e.Path))
	}
	if e, ok := errors.AsType[*logdir.LimitError](err); ok {
		return s.say("input.limit-"+string(e.Limit), "n", e.Max)
	}
	if errors.Is(err, logdir.ErrNoSegments) {
		return s.say("files.none")
	}
	return s.say("input.unreadable", "error", plain(err.Error()))
}

// Close stops reading and releases the files.
func (d *Desk) Close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.abandonJob()
	closeCopies(d.scene.Copies)
}

func (d *Desk) abandonJob() {
	if d.job != nil {
		d.job.stopped = true
		d.job, d.scene.Busy = nil, false
	}
}

func closeCopies(copies []*Copy) {
	for _, c := range copies {
		if c.snapshot != nil {
			c.snapshot.Close()
		}
	}
}

// layDir adds a snapshot of a directory to the open replicas.
func (d *Desk) layDir(dir logdir.Dir) error {
	c, err := openCopy(dir)
	if err == nil {
		d.addCopy(c)
	}
	return err
}

// openCopy takes a snapshot of a directory. It does not need the desk's lock.
func openCopy(dir logdir.Dir) (*Copy, error) {
	snapshot, err := dir.Open()
	if err != nil {
		return nil, err
	}
	x := Directory{Name: dir.Name, Path: dir.Path, Beside: map[string]string{}}
	x.Files = slices.DeleteFunc(snapshot.Files, func(f inspect.File) bool {
		return f.Data == nil || f.Live && logdir.Temporary(f.Name)
	})
	var readErr error
	written := map[string]int64{}
	for _, name := range []string{survey.CleanerCheckpoint, survey.HWCheckpoint,
		survey.StartCheckpoint} {
		if file, err := snapshot.Checkpoint(name); err != nil {
			readErr = err
		} else if file != nil {
			x.Beside[name], written[name] = file.Text, file.Modified
		}
	}
	c, err := newCopy(&x)
	if err != nil {
		snapshot.Close()
		return nil, err
	}
	c.dir, c.snapshot, c.readErr = dir, snapshot, readErr
	_, obsolete := survey.StaleHighWatermark(c.Files, c.Beside.HW, written[survey.HWCheckpoint])
	if obsolete {
		c.Beside.HW = -1
	}
	return c, nil
}

// openReplicas replaces the open partition. It fails only if no replica can be opened.
func (d *Desk) openReplicas(dirs []logdir.Dir) (err error) {
	s := &d.scene
	previous := s.Copies
	s.Copies, s.Note = nil, ""
	for _, dir := range dirs {
		err = d.layDir(dir)
		if err != nil {
			s.Note = plain(dir.Path) + ": " + d.describe(err)
		}
	}
	if len(s.Copies) == 0 {
		s.Copies = previous
		return err
	}
	d.abandonJob()
	closeCopies(previous)
	d.turn(0)
	s.overview.visible, s.Care.Tab, s.Match = false, State, Match{Chosen: -1}
	if len(s.Copies) > 1 {
		s.Care.Tab = Copies
	} else if len(s.Map.Segments) == 1 {
		d.open(0, 0)
	}
	return nil
}

// openRow opens a listed directory with its replicas. If it is damaged but has not diverged, the
// damage is shown first.
func (d *Desk) openRow(path string) error {
	s := &d.scene
	rows := s.overview.rows
	i := slices.IndexFunc(rows, func(r logdir.Summary) bool { return r.Dir.Path == path })
	if i < 0 {
		return fmt.Errorf("directory %s is not listed", path)
	}
	dirs := append([]logdir.Dir{rows[i].Dir}, slices.DeleteFunc(
		s.overview.replicasOf(rows[i].Dir.Name),
		func(d logdir.Dir) bool { return d.Path == path })...)
	if s.overview.pasted != "" {
		s.Care.pasted, s.Care.reusable = s.overview.pasted, true
	}
	if err := d.openReplicas(dirs); err != nil {
		return err
	}
	if rows[i].Level > inspect.Note && s.overview.agreements[dirs[0].Name] != diverged {
		s.Care.Tab, s.Look.Segment = State, -1
	}
	return nil
}

// browse performs the commands of the overview.
func (d *Desk) browse(verb, rest string) (known bool, err error) {
	s := &d.scene
	o := &s.overview
	switch {
	case verb == "overview" && len(o.rows) > 0:
		d.abandonJob()
		o.visible, o.stopped, s.Note, s.Look.Words, s.Batch = true, false, "", 0, nil
	case !o.visible, slices.Contains([]string{"theme", "lang", "text", "words", "settings"}, verb):
		return false, nil
	case verb == "directory":
		err = d.openRow(rest)
	case verb == "stop":
		o.stopped = true
		d.abandonJob()
	case verb == "rows":
		var n int
		_, err = fmt.Sscan(rest, &n)
		o.first = max(min(o.first+n, len(o.rows)-1), 0)
	case verb == "find":
		s.findDirectory(rest)
	}
	return true, err
}

// checkNext checks the first unchecked directory in the background. After the last one, it compares
// replicas.
func (d *Desk) checkNext() {
	o := &d.scene.overview
	if o.stopped {
		return
	}
	if o.checked == len(o.rows) {
		d.compareNext()
		return
	}
	dir := o.rows[o.checked].Dir
	d.beginWith(func(j *job) {
		interruptible := dir
		interruptible.Wrap = func(r io.ReaderAt) io.ReaderAt { return &patient{r, d, j} }
		summary := o.checker.Summarize(interruptible)
		summary.Dir = dir
		d.mu.Lock()
		defer d.mu.Unlock()
		if !j.stopped {
			at, _ := slices.BinarySearchFunc(o.rows[:o.checked], summary, logdir.WorstFirst)
			copy(o.rows[at+1:], o.rows[at:o.checked])
			o.rows[at] = summary
			o.checked++
			if o.checked == len(o.rows) {
				o.findAbsent()
			}
		}
	})
}

func (o *overview) findAbsent() {
	var dirs []logdir.Dir
	for i := range o.rows {
		dirs = append(dirs, o.rows[i].Dir)
	}
	o.absent = o.checker.Absent(dirs)
}
