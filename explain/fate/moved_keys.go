package fate

// StrayTombstone is a delete that has missed its value, because compaction works within one
// partition. Value is the latest record of its key in its own partition, and is still readable.
// Tombstone was sent later, to another partition of the same compacted topic.
type StrayTombstone struct{ Value, Tombstone *Row }

// StrayTombstones lists them in the order of their values.
func (t *Table) StrayTombstones(sections []Section) (list []StrayTombstone) {
	isGiven := map[*Row]bool{}
	for i := range sections {
		s := &sections[i]
		if !t.World.Clusters[s.Cluster].Image().Topics[s.Topic].Config.Compact {
			continue
		}
		for _, line := range s.Lines {
			for _, row := range line {
				isGiven[row] = len(s.givenBy(row)) > 0 ||
					row.Tombstone && row.Answer.Told == OK && !s.IsAborted(row, s.Place)
			}
		}
	}
	latest := map[topicKey][]*Row{} // in each partition
	tombstones := map[*Row]*Row{}
	for _, row := range t.Rows {
		if !isGiven[row] || row.LacksKey {
			continue
		}
		key, others := keyOf(row), []*Row{row}
		for _, earlier := range latest[key] {
			if earlier.Partition == row.Partition {
				delete(tombstones, earlier)
				continue
			}
			others = append(others, earlier)
			if row.Tombstone && !earlier.Tombstone {
				tombstones[earlier] = row
			}
		}
		latest[key] = others
	}
	for _, row := range t.Rows {
		if tombstones[row] != nil {
			list = append(list, StrayTombstone{Value: row, Tombstone: tombstones[row]})
		}
	}
	return list
}

// MovedKey is a key with acknowledged records in two partitions of one topic, so that they have no
// common order. Later is the first of them that is not in the partition of First.
type MovedKey struct{ First, Later *Row }

// MovedKeys lists each such key once.
func (t *Table) MovedKeys() (list []MovedKey) {
	first, isListed := map[topicKey]*Row{}, map[topicKey]bool{}
	for _, row := range t.Rows {
		switch key := keyOf(row); {
		case row.LacksKey || row.Answer.Told != OK || isListed[key]:
		case first[key] == nil:
			first[key] = row
		case first[key].Partition != row.Partition:
			list, isListed[key] = append(list, MovedKey{First: first[key], Later: row}), true
		}
	}
	return list
}

type topicKey struct {
	cluster int
	topic   int32
	key     string
}

func keyOf(row *Row) topicKey {
	return topicKey{cluster: row.Cluster, topic: row.Partition.Topic, key: row.Key}
}
