package inspector

import (
	"cmp"
	"errors"
	"slices"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

// agreement is the result of comparing all listed replicas of a partition, worst first. Its value
// is the key of its text.
type agreement string

const (
	diverged    agreement = "overview.diverged"
	otherTopics agreement = "overview.other-topics"
	unreadable  agreement = "overview.partly-compared"
	pending     agreement = "overview.uncompared"
	agreed      agreement = "overview.ok"
)

// listDirectories fills the overview.
func (o *overview) listDirectories(dirs []logdir.Dir) {
	o.checker, o.agreements = &logdir.Checker{Options: savedOptions}, map[string]agreement{}
	seen := map[string]bool{}
	for _, dir := range dirs {
		o.rows = append(o.rows, logdir.Summary{Dir: dir})
		_, valid := inspect.PartitionName(dir.Name)
		if seen[dir.Name] && (valid || !dir.InLogDir) {
			o.agreements[dir.Name] = pending
		}
		seen[dir.Name] = true
	}
}

// savedOptions returns the options for checking a directory with its saved settings, if it has any.
func savedOptions(s *logdir.Snapshot) (inspect.Options, error) {
	saved, err := logdir.SavedSettings(s.Files)
	if err != nil {
		return inspect.Options{}, err
	}
	r, err := kafkaconfig.Resolve(kafkaconfig.Request{Topic: kafkaconfig.TopicOf(s.Name),
		Saved: saved})
	if err != nil {
		return inspect.Options{}, err
	}
	return inspect.Options{Config: r.Config, LogStart: inspect.NoOffset}, nil
}

// count returns the number of partitions with a result.
func (o *overview) count(result agreement) (n int) {
	for _, a := range o.agreements {
		if a == result {
			n++
		}
	}
	return n
}

// forgetAgreements marks all partitions as not compared, because the settings have changed.
func (o *overview) forgetAgreements() {
	for name := range o.agreements {
		o.agreements[name] = pending
	}
	o.sort()
}

// sort puts diverged partitions first, then damaged directories, then doubtful comparisons.
func (o *overview) sort() {
	rank := func(s *logdir.Summary) int {
		switch a := o.agreements[s.Dir.Name]; {
		case a == diverged:
			return 0
		case s.Level > inspect.Note:
			return 1
		case a == otherTopics, a == unreadable:
			return 2
		}
		return 3
	}
	slices.SortFunc(o.rows[:o.checked], func(a, b logdir.Summary) int {
		return cmp.Or(cmp.Compare(rank(&a), rank(&b)), logdir.WorstFirst(a, b))
	})
}

// replicasOf returns the listed directories with a name, ordered by path.
func (o *overview) replicasOf(name string) (dirs []logdir.Dir) {
	for i := range o.rows {
		if o.rows[i].Dir.Name == name {
			dirs = append(dirs, o.rows[i].Dir)
		}
	}
	slices.SortFunc(dirs, func(a, b logdir.Dir) int { return cmp.Compare(a.Path, b.Path) })
	return dirs
}

// compareNext compares the replicas of the next partition in the background.
func (d *Desk) compareNext() {
	o := &d.scene.overview
	i := slices.IndexFunc(o.rows, func(s logdir.Summary) bool {
		return o.agreements[s.Dir.Name] == pending
	})
	if i < 0 {
		return
	}
	name, pasted := o.rows[i].Dir.Name, o.pasted
	dirs := o.replicasOf(name)
	d.beginWith(func(j *job) {
		var result agreement
		logdir.Confirm(d.sleep, func() (again bool) {
			result, again = d.compareListed(j, dirs, pasted)
			d.mu.Lock()
			defer d.mu.Unlock()
			return again && !j.stopped
		})
		d.mu.Lock()
		defer d.mu.Unlock()
		if !j.stopped && pasted == o.pasted {
			o.agreements[name] = result
			if result != agreed {
				o.sort()
			}
		}
	})
}

// compareListed compares directories once, and reports whether the result may be transient. Why a
// directory cannot be read is shown by its own check, and when it is opened.
func (d *Desk) compareListed(j *job, dirs []logdir.Dir, pasted string) (agreement, bool) {
	var copies []*Copy
	defer func() { closeCopies(copies) }()
	result, transient := agreed, false
	for _, dir := range dirs {
		if c, err := openCopy(dir); err == nil {
			copies = append(copies, c)
		} else {
			result, transient = unreadable, transient || errors.Is(err, logdir.ErrChanged)
		}
	}
	if len(copies) < 2 {
		return unreadable, transient
	}
	if first, other := otherTopic(copies); first != other {
		return otherTopics, false
	}
	var care Care
	care.describe(copies)
	if care.resolve(pasted, "") != nil && care.resolve("", "") != nil {
		return unreadable, false
	}
	group, live, err := d.compareCopies(j, copies, care.compareOptions())
	switch {
	case err != nil:
		return unreadable, true
	case slices.ContainsFunc(group.Pairs, differs):
		return diverged, live
	case !group.Agree():
		return unreadable, live
	}
	return result, transient
}

// differs reports whether a pair has a difference that consumers can see.
func differs(p compare.Pair) bool {
	return !p.Same() || p.Complete() && !p.Agree()
}
