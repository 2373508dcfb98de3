package inspector

import (
	"cmp"
	"errors"
	"slices"

	"highwater/ops/compare"
	"highwater/ops/logdir"
)

// comparison is a background job's work. Its new snapshots stay private until it has finished.
type comparison struct {
	desk    *Desk
	job     *job
	options compare.Options
	// shown are the replicas on the screen, and latest their most recent snapshots.
	shown, latest []*Copy
	group         *compare.Group
	err           error
}

// run compares the replicas, confirms a difference between live ones, and shows the result.
func (c *comparison) run() {
	d, s := c.desk, &c.desk.scene
	c.latest = slices.Clone(c.shown)
	logdir.Confirm(d.sleep, c.attempt)
	for _, replica := range except(c.latest, c.shown) {
		if c.err == nil && c.wanted() {
			d.survey(c.job, replica)
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case c.outdated():
	case c.job.stopped:
		s.Match.Fault = s.say("same.stopped")
	case c.err != nil:
		s.Match.Fault = d.describe(c.err)
	default:
		s.Copies = c.latest
		d.turn(slices.Index(c.shown, s.Copy))
		closeCopies(except(c.shown, c.latest))
		if first, other := otherTopic(s.Copies); first == other { // otherwise compare reports it
			d.showPair(c.group, c.group.Worst())
		}
		return
	}
	closeCopies(except(c.latest, c.shown))
}

// attempt compares the replicas once, and reports whether the result may be transient.
func (c *comparison) attempt() bool {
	if !c.wanted() {
		return false
	}
	if c.group != nil {
		c.err = c.reopen()
		if c.err != nil {
			return errors.Is(c.err, logdir.ErrChanged)
		}
	}
	var live bool
	c.group, live, c.err = c.desk.compareCopies(c.job, c.latest, c.options)
	return (c.err != nil || live && !c.group.Agree()) && c.wanted()
}

// compareCopies compares replicas, and reports whether a broker is using any of them.
func (d *Desk) compareCopies(j *job, copies []*Copy, o compare.Options) (group *compare.Group,
	live bool, err error) {
	var sides []compare.Replica
	for _, r := range copies {
		side := compare.Replica{Name: r.Path, Files: d.patiently(j, r),
			Start: max(r.Beside.Start, 0)}
		if r.snapshot != nil {
			side.CheckpointedEnd = d.checker.CheckpointedEnd(r.snapshot)
		}
		sides = append(sides, side)
	}
	group = compare.All(sides, o)
	for _, r := range copies {
		if r.snapshot != nil {
			live, err = live || r.snapshot.Live, cmp.Or(err, r.snapshot.Err())
		}
	}
	return group, live, err
}

// reopen takes new snapshots of the replicas that come from directories.
func (c *comparison) reopen() error {
	for i, old := range c.latest {
		if old.snapshot == nil {
			continue
		}
		fresh, err := openCopy(old.dir)
		if err != nil {
			return err
		}
		if old != c.shown[i] {
			old.snapshot.Close()
		}
		c.latest[i] = fresh
	}
	return nil
}

// outdated reports whether the user has changed the replicas or settings. It needs the lock.
func (c *comparison) outdated() bool {
	s := &c.desk.scene
	return !slices.Equal(s.Copies, c.shown) || s.Care.compareOptions() != c.options
}

func (c *comparison) wanted() bool {
	c.desk.mu.Lock()
	defer c.desk.mu.Unlock()
	return !c.job.stopped && !c.outdated()
}

func except(all, excluded []*Copy) []*Copy {
	return slices.DeleteFunc(slices.Clone(all),
		func(c *Copy) bool { return slices.Contains(excluded, c) })
}
