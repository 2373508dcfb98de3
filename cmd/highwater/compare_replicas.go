package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

var errTooFewReplicas = errors.New("specify two replicas of one partition, or more, as in " +
	"`compare b1/topic-0 b2/topic-0`")

// checkNames rejects directories of different partitions, or warns if they may be renamed copies.
func checkNames(dirs []logdir.Dir) (warning string, err error) {
	if len(dirs) < 2 {
		return "", errTooFewReplicas
	}
	// first holds the first with a partition's name, and the first such in a log directory.
	var first []logdir.Dir
	for _, a := range dirs {
		for _, b := range first {
			differ, certain := a.OtherPartition(b)
			if certain {
				return "", fmt.Errorf("%s and %s are different partitions; specify the same "+
					"partition on each broker", b.Path, a.Path)
			}
			if differ {
				warning = fmt.Sprintf("Warning: %s and %s are named like different partitions. "+
					"The result is meaningful only if they are renamed copies of one.",
					b.Name, a.Name)
			}
		}
		if _, named := inspect.PartitionName(a.Name); named &&
			(first == nil || a.InLogDir && !first[len(first)-1].InLogDir) {
			first = append(first, a)
		}
	}
	return warning, nil
}

// noSecondReplica lists the partitions of log directories that have none in common.
func noSecondReplica(dirs []logdir.Dir) error {
	const listedMax = 10
	var names []string
	for _, d := range dirs[:min(len(dirs), listedMax)] {
		names = append(names, inspect.Visible(d.Name))
	}
	if len(dirs) > listedMax {
		names = append(names, fmt.Sprintf("and %d more", len(dirs)-listedMax))
	}
	return fmt.Errorf("no partition has a second replica in these directories; not compared: %s",
		strings.Join(names, ", "))
}

// severalPartitions reports whether directories, grouped by name, are to be paired by name. They
// are not if they may be copies of one partition under different names. tree says that one path
// held several of them.
func severalPartitions(groups [][]logdir.Dir, tree bool) bool {
	repeated, others, inLogDir := 0, 0, false
	for _, g := range groups {
		_, named := inspect.PartitionName(g[0].Name)
		if len(g) > 1 && named {
			repeated++
		} else if named || g[0].InLogDir {
			others, inLogDir = others+1, inLogDir || g[0].InLogDir
		}
	}
	hasOtherPartitions := others > 0 && (tree || inLogDir)
	return repeated > 1 || repeated == 1 && hasOtherPartitions
}

// compareDirs compares snapshots of the directories. It calls resolve once, with the settings that
// are saved in them, if any.
func compareDirs(dirs []logdir.Dir, checker *logdir.Checker, o compare.Options,
	resolve func(saved []byte) (*kafkaconfig.Result, error),
) (group *compare.Group, resolved *kafkaconfig.Result, err error) {
	logdir.Confirm(time.Sleep, func() bool {
		set := replicaSet{checker: checker}
		defer set.close()
		err = set.open(dirs)
		if err == nil && resolved == nil {
			resolved, err = resolve(set.saved)
		}
		live := false
		if err == nil {
			c := &resolved.Config
			o.Uncompacted, o.Compacted = !c.Compact, c.Compact && resolved.PolicyKnown()
			o.Tiered = c.RemoteStorage
			group = compare.All(set.replicas, o)
			for _, s := range set.snapshots {
				live, err = live || s.Live, errors.Join(err, s.Err())
			}
		}
		return errors.Is(err, logdir.ErrChanged) || err == nil && live && !group.Agree()
	})
	return group, resolved, err
}

// replicaSet holds a snapshot of each replica of a partition.
type replicaSet struct {
	snapshots []*logdir.Snapshot
	replicas  []compare.Replica
	// saved are the settings of the first replica that has any.
	saved   []byte
	checker *logdir.Checker
}

func (set *replicaSet) open(dirs []logdir.Dir) error {
	topicID, firstPath := "", ""
	for _, d := range dirs {
		s, err := d.Open()
		if err != nil {
			return err
		}
		set.snapshots = append(set.snapshots, s)
		start, err := set.checker.LogStart(s)
		if err := errors.Join(requireLogs(s), err); err != nil {
			return err
		}
		id := inspect.TopicID(s.Files)
		if topicID == "" {
			topicID, firstPath = id, d.Path
		} else if id != "" && id != topicID {
			return fmt.Errorf("%s and %s belong to different topics, with IDs %s and %s",
				firstPath, d.Path, topicID, id)
		}
		if set.saved == nil {
			set.saved, err = logdir.SavedSettings(s.Files)
			if err != nil {
				return fmt.Errorf("%s: %w", d.Path, err)
			}
		}
		set.replicas = append(set.replicas,
			compare.Replica{Name: d.Path, Files: s.Files, Start: start,
				CheckpointedEnd: set.checker.CheckpointedEnd(s)})
	}
	return nil
}

func (set *replicaSet) close() {
	for _, s := range set.snapshots {
		s.Close()
	}
}
