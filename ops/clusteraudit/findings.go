package clusteraudit

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"highwater/ops/compare"
)

// findings merges the differences of all pairs of replicas.
type findings map[findingID]*Finding

func (all findings) add(d compare.Divergence, brokers [2]int32) {
	f := &Finding{Kind: d.Kind, Broker: brokers[d.Replica], Offset: d.Offset, Key: d.Key,
		Producer: d.Producer, Overwritten: d.Overwritten, WrongIndex: d.WrongIndex,
		Returns: map[int32]compare.Reading{}, Alternatives: map[int32]compare.Kind{}}
	f = cmp.Or(all[f.id()], f)
	all[f.id()] = f
	f.Unconfirmed = f.Unconfirmed || d.Unconfirmed
	f.disagreeing = append(f.disagreeing, brokers)
	if d.Ambiguous() {
		f.Ambiguous, f.Alternatives[brokers[1-d.Replica]] = true, d.Alternative()
	}
	for side, broker := range brokers {
		if d.Kind == compare.OtherRecord {
			d.Readings[side].Offset = d.Offset
		}
		f.Returns[broker] = d.Readings[side]
	}
}

// confirmedBy returns the findings that an earlier scan also had. A race with the cleaner does
// not repeat at the same offset, because the stale record is gone by the next scan.
func (all findings) confirmedBy(earlier findings) (confirmed []Finding) {
	for f := range maps.Values(all) {
		if earlier[f.id()] != nil {
			confirmed = append(confirmed, *f)
		}
	}
	slices.SortFunc(confirmed, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Offset, b.Offset), cmp.Compare(a.Broker, b.Broker),
			cmp.Compare(a.Kind, b.Kind))
	})
	return confirmed
}

// shareReadings completes the findings about one key or transaction with each other's readings,
// since each comes only from the pairs of replicas that disagree.
func shareReadings(list []Finding) {
	for _, f := range list {
		for _, other := range list {
			sameRecord := other.Offset == f.Offset && bytes.Equal(other.Key, f.Key)
			sameKind := other.Kind == f.Kind && other.Overwritten == f.Overwritten
			if !sameRecord || !sameKind || f.Kind == compare.OtherRecord {
				continue
			}
			for broker, reading := range other.Returns {
				if _, known := f.Returns[broker]; !known {
					f.Returns[broker] = reading
				}
			}
		}
	}
}
