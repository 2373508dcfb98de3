package clusteraudit

import (
	"fmt"
	"slices"
	"strings"

	"highwater/ops/compare"
	"highwater/ops/inspect"
)

// compareRecords adds the differences in the fetched data, and reports whether there are more.
func (s *scan) compareRecords(found findings) (truncated bool) {
	var damaged []offsetRange
	for _, r := range s.replicas {
		damaged = append(damaged, r.damaged...)
		if len(r.damaged) > 0 {
			s.report(problem(unreadable, r.broker, "damaged batch at offset %d: its CRC is wrong",
				r.damaged[0].first))
		}
	}
	if s.identical() && !s.listsConflict() {
		return false
	}
	s.comparing.Lock()
	defer s.comparing.Unlock()
	var brokers []int32
	var replicas []compare.Replica
	for _, r := range s.replicas {
		segments, indexes := s.spool.files(r)
		brokers = append(brokers, r.broker)
		replicas = append(replicas, compare.Replica{Start: s.from,
			Files: append(segments, indexes...)})
	}
	result := Merge(brokers, replicas, s.comparePairs(brokers, replicas))
	s.notes = append(s.notes, result.Notes...)
	for _, p := range result.Problems {
		if !slices.ContainsFunc(s.replicas, func(r *replica) bool {
			return r.broker == p.Broker && len(r.damaged) > 0
		}) {
			s.report(p)
		}
	}
	for _, f := range result.Findings {
		if !slices.ContainsFunc(damaged, f.concerns) {
			f.Unconfirmed = f.Unconfirmed || len(damaged) > 0
			found[f.id()] = &f
		}
	}
	s.addListConflicts(found)
	return result.Truncated
}

// concerns reports whether a finding is about a record in a range of offsets.
func (f *Finding) concerns(r offsetRange) bool { return r.first <= f.Offset && f.Offset <= r.last }

// comparePairs allows for compaction whatever the policy is now, because the topic may have been
// compacted earlier. A missing record without a key rules that out: compacted topics take none.
func (s *scan) comparePairs(brokers []int32, replicas []compare.Replica) *compare.Group {
	group := compare.All(replicas, compare.Options{Compacted: true, Most: s.opt.Limit})
	if s.partition.config.compact {
		return group
	}
	var keyless int64
	var lacks []string
	for _, pair := range group.Pairs {
		ids := [2]int32{brokers[pair.A], brokers[pair.B]}
		for i, side := range pair.Sides {
			keyless += side.Keyless
			if side.Only > 0 {
				lacks = append(lacks, fmt.Sprintf("Broker %d lacks %d of broker %d's records.",
					ids[1-i], side.Only, ids[i]))
			}
		}
	}
	if keyless > 0 {
		return compare.All(replicas, compare.Options{Uncompacted: true, Most: s.opt.Limit})
	}
	if lacks != nil {
		s.notes = append(s.notes, strings.Join(lacks, " ")+" Only each key's "+
			"latest value was compared, in case the topic was compacted earlier. If it never "+
			"was, a replica that lacks records has a hole. If another has them all, follow the "+
			"procedure that highwater explain rebuild-replica prints.")
	}
	return group
}

// Merge joins the differences of every pair of the brokers' replicas into one verdict.
func Merge(ids []int32, replicas []compare.Replica, group *compare.Group) *Partition {
	result, found := &Partition{Replicas: ids, starts: map[int32]int64{}}, findings{}
	for _, pair := range group.Pairs {
		brokers := [2]int32{ids[pair.A], ids[pair.B]}
		for i, broker := range brokers {
			result.starts[broker] = pair.Sides[i].Start
			if text := unreadText(&pair.Sides[i]); text != "" {
				result.Problems = append(result.Problems, problem(unreadable, broker, "%s", text))
			}
		}
		differences := pair.Found
		if slices.ContainsFunc(differences, func(d compare.Divergence) bool {
			return d.Overwritten && !d.WrongIndex && !d.Ambiguous()
		}) {
			result.Notes = []string{"The missed marker may also have been a COMMIT: compaction " +
				"has removed it everywhere."}
		}
		if pair.Same() && !pair.Agree() {
			differences = disputedTransaction(pair.Report, [2]*batchCursor{
				{files: inspect.Logs(replicas[pair.A].Files)},
				{files: inspect.Logs(replicas[pair.B].Files)}})
		}
		if pair.Complete() && !pair.Agree() && len(differences) == 0 {
			result.Problems = append(result.Problems, problem(unreadable, noBroker, "brokers %d "+
				"and %d differ, but no record could be named; run highwater compare on their files",
				brokers[0], brokers[1]))
		}
		for _, d := range differences {
			found.add(d, brokers)
		}
		result.Truncated = result.Truncated || pair.More > 0
	}
	result.Findings = found.confirmedBy(found)
	return result
}

func unreadText(side *compare.Side) string {
	switch {
	case side.Unread > side.TooLarge:
		return "some batches cannot be decoded; run highwater inspect on the replica's files"
	case side.TooLarge > 0:
		return fmt.Sprintf("the batch at offset %d was not compared: %s", side.LimitOffset,
			side.Limit)
	}
	return ""
}

// compareStableOffsets finds transactions that hang in a broker's producer state, even if their
// records are gone. A replica that has reached the target has seen every marker below it.
func (s *scan) compareStableOffsets(found findings) {
	for _, r := range s.replicas {
		if r.lastStable < 0 || r.lastStable >= min(s.targetStable, r.highWatermark) {
			continue
		}
		for _, other := range s.replicas {
			// An open transaction holds the LSO at the log start, which differs between replicas.
			if other.lastStable >= s.targetStable && other.lastStable > other.start {
				found.add(compare.Divergence{Kind: compare.StuckLSO, Offset: r.lastStable,
					Producer: -1,
					Readings: [2]compare.Reading{{Offset: r.lastStable},
						{Offset: other.lastStable}},
				}, [2]int32{r.broker, other.broker})
			}
		}
	}
}
