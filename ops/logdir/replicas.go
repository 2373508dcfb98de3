package logdir

import (
	"slices"
	"strings"
	"time"

	"highwater/ops/inspect"
)

// OtherPartition reports whether two directories are named after different partitions. That is
// certain only inside log directories: people give copies names such as broker-1 and broker-2.
func (d Dir) OtherPartition(other Dir) (differ, certain bool) {
	a, okA := inspect.PartitionName(d.Name)
	b, okB := inspect.PartitionName(other.Name)
	differ = okA && okB && a != b
	return differ, differ && d.InLogDir && other.InLogDir
}

// ByName groups directories by name, in the order of the names. It lists each directory once.
func ByName(dirs []Dir) (groups [][]Dir) {
	seen := map[string]bool{}
	dirs = slices.DeleteFunc(slices.Clone(dirs), func(d Dir) bool {
		id := d.identity()
		repeated := seen[id]
		seen[id] = true
		return repeated
	})
	slices.SortStableFunc(dirs, func(a, b Dir) int { return strings.Compare(a.Name, b.Name) })
	for len(dirs) > 0 {
		n := 1
		for n < len(dirs) && dirs[n].Name == dirs[0].Name {
			n++
		}
		groups, dirs = append(groups, dirs[:n:n]), dirs[n:]
	}
	return groups
}

// truncationWait is the default replica.fetch.backoff.ms.
const truncationWait = time.Second

// Confirm repeats a comparison while its result may be transient. Running brokers are not captured
// at the same instant, and after any election the old leader diverges until it has truncated.
func Confirm(sleep func(time.Duration), doubtful func() bool) {
	for attempt := 1; doubtful() && attempt < Attempts; attempt++ {
		sleep(truncationWait)
	}
}
