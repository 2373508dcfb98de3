package compare_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/ops/clusteraudit"
	"highwater/ops/compare"
	"highwater/ops/inspect"
	"highwater/tests/support/fixedseed"
	"highwater/tests/support/tally"
)

// coverage counts what the random histories exercised. The numbers are the minimum per 100 cases.
type coverage map[string]*tally.Counter

func newCoverage(t *testing.T) coverage {
	c := coverage{}
	for what, least := range map[string]int{
		"missed ABORT, version 1": 120, "missed ABORT, version 2": 120,
		"missed COMMIT, version 1": 15, "missed COMMIT, version 2": 12,
		"missed ABORT of a delete": 20, "missed tombstone": 30,
		"transactional tombstone": 1000, "long key": 200,
		"ambiguous": 300, "unambiguous": 400, "unambiguous deleted-comes-back": 3,
		"unambiguous aborted-becomes-committed": 50, "unambiguous committed-becomes-aborted": 5,
		"unambiguous stuck-lso": 70, "unambiguous record-missing": 150, "excused": 0,
		"overwritten": 10,
		"reconcile":   250, "rebuild": 90, "keep-both": 300, "list-all": 30,
		"audit, unambiguous": 35, "audit, ambiguous": 100, "audit, rebuild": 20,
	} {
		c[what] = tally.AtLeast(t, least, what)
	}
	return c
}

func (c coverage) count(what string, condition bool) {
	if counter := c[what]; counter != nil {
		counter.If(condition)
	}
}

// countFaults counts the faults of a history by the producers' record, not by the findings.
func (seen coverage) countFaults(c *cluster) {
	for i, l := range c.logs {
		reads, truth := c.reads(i), c.truth(l.EndOffset)
		for _, h := range c.held(i) {
			if h.txn == nil {
				seen.count("missed tombstone", !c.damaged[i] && !c.forked && truth[h.key] == nil &&
					slices.Contains(reads[h.key], h.value))
				continue
			}
			actual := c.writes[slices.IndexFunc(c.writes, func(w write) bool {
				return w.offset == h.offset
			})].txn
			missed := actual.marker < l.EndOffset && otherMarker(*h.txn, *actual)
			seen.count(fmt.Sprint("missed COMMIT, version ", c.version), missed && actual.committed)
			seen.count(fmt.Sprint("missed ABORT, version ", c.version), missed && !actual.committed)
			seen.count("transactional tombstone", h.key != "" && h.value == "")
			seen.count("missed ABORT of a delete", h.value == "" && h.txn.committed &&
				!actual.committed && truth[h.key] != nil && reads[h.key] == nil)
		}
	}
}

// requireWrong checks a finding that is not ambiguous: its replica must be wrong in the way, or
// about the key, that the finding names.
//
// Two combinations of faults (see cluster.damaged) are excused, because they leave the same files
// as one missed marker. In both, the named replica has lost something too.
func (c *cluster) requireWrong(seen coverage, replica int, kind compare.Kind, key string) {
	if kind == compare.StuckLSO {
		if len(c.mismatched(replica, stillOpen)) == 0 {
			// Both lack an offset after an open transaction, and the other one lacks its records.
			seen.count("excused", true)
			others := slices.Concat(c.damaged[:replica], c.damaged[replica+1:])
			require.True(c.t, c.damaged[replica] && slices.Contains(others, true),
				"replica %d is not stuck", replica)
		}
		return
	}
	if !slices.Equal(c.reads(replica)[key], c.truth(c.logs[replica].EndOffset)[key]) ||
		slices.Contains(c.mismatched(replica, otherOutcome), key) {
		return
	}
	// It lacks the COMMIT of a value that it returns, and the other one has lost the value.
	seen.count("excused", true)
	require.True(c.t, kind == compare.AbortedBecomesCommitted && slices.Contains(c.damaged, true) &&
		slices.Contains(c.mismatched(replica, otherMarker), key),
		"%s names replica %d, which is right about key %.20q", kind, replica, key)
}

func (c *cluster) requireWholeKey(kind compare.Kind, key []byte) {
	if kind != compare.StuckLSO && kind != compare.OtherRecord {
		require.True(c.t, slices.ContainsFunc(c.writes, func(w write) bool {
			return w.key == string(key)
		}), "nobody wrote key %q", key)
	}
}

func (c *cluster) checkFindings(seen coverage, pair compare.Pair) {
	replicas := [2]int{pair.A, pair.B}
	later := c.clone() // A lagging replica is judged by what it will hold once it has caught up.
	later.fetch(pair.A, pair.B)
	later.fetch(pair.B, pair.A)
	for _, d := range pair.Found {
		c.requireWholeKey(d.Kind, d.Key)
		seen.count("long key", len(d.Key) > compare.ValueMax)
		seen.count("ambiguous", d.Ambiguous())
		if d.Overwritten && !d.Ambiguous() {
			seen.count("overwritten", true)
			require.Contains(c.t, later.mismatched(replicas[d.Replica], otherMarker), string(d.Key))
		} else if !d.Ambiguous() {
			seen.count("unambiguous", true)
			seen.count("unambiguous "+d.Kind.String(), true)
			later.requireWrong(seen, replicas[d.Replica], d.Kind, string(d.Key))
		}
	}
}

// checkMarkersAlone compares copies of the .log files. After a lost segment, the transaction
// indexes can make up for a marker that these lack.
func (c *cluster) checkMarkersAlone(seen coverage, opt compare.Options) {
	replicas := c.replicas()
	for i := range replicas {
		replicas[i].Files = inspect.Logs(replicas[i].Files)
	}
	for _, pair := range compare.All(replicas, opt).Pairs {
		c.checkFindings(seen, pair)
	}
}

// repair is what an operator takes from a report.
type repair struct {
	keys []string
	// rebuilds holds the replica to rebuild and its source.
	rebuilds [][2]int
}

// readAdvice compares again until the steps no longer ask for it, and returns the rest of them.
func (c *cluster) readAdvice(seen coverage, opt compare.Options) (r repair) {
	for _, pair := range compare.All(c.replicas(), opt).Pairs {
		replicas, leader := [2]int{pair.A, pair.B}, -1
		for i, step := range pair.Advice() {
			seen.count(string(step.Action), true)
			require.Equal(c.t, i == 0, step.Action == compare.BackUp)
			require.NotEmpty(c.t, new(compare.Report).StepText(step))
			switch step.Action {
			case compare.ConfirmPolicy:
				opt.Compacted, opt.Uncompacted = c.compacted, !c.compacted
				return c.readAdvice(seen, opt)
			case compare.ListAll:
				opt.Most = 1000
				return c.readAdvice(seen, opt)
			case compare.Reconcile:
				for _, d := range pair.Found {
					r.keys = append(r.keys, string(d.Key))
				}
			case compare.MoveLeader:
				leader = replicas[step.Replica]
			case compare.Rebuild:
				require.Equal(c.t, replicas[1-step.Replica], leader)
				r.rebuilds = append(r.rebuilds, [2]int{replicas[step.Replica], leader})
			}
		}
	}
	return r
}

// follow carries out a repair on a copy of the cluster, and requires that values survive it. The
// backup does not count as a copy, and the operator looks up only the keys that the report lists.
func (c *cluster) follow(r repair, keep table) {
	before, live := c.readable(), c.live()
	c = c.clone()
	for _, key := range r.keys {
		for c.leader = range c.logs { // acks=all: the write reaches every replica
			c.produce(key, strings.Join(live[key], ""))
		}
	}
	for _, rebuild := range r.rebuilds {
		c.logs[rebuild[0]] = c.logs[rebuild[1]].Clone()
	}
	after := c.readable()
	for key, values := range keep {
		for _, value := range values {
			require.True(c.t, after[value] || !before[value], "%.20q=%s is lost by rebuilding %v "+
				"after reconciling %d keys", key, value, r.rebuilds, len(r.keys))
		}
	}
}

func (c *cluster) checkRepair(r repair) {
	c.follow(r, c.live())
	// Unless faults were combined, the rebuild is safe even if nobody checks the source system.
	if !c.forked && !slices.Contains(c.damaged, true) {
		c.follow(repair{rebuilds: r.rebuilds}, c.truth(math.MaxInt64))
	}
}

// checkAudit judges the audit's verdict on all replicas. It fetches only the .log files.
func (c *cluster) checkAudit(seen coverage) {
	replicas := c.replicas()
	for i := range replicas {
		replicas[i].Files = inspect.Logs(replicas[i].Files)
	}
	pairs := compare.All(replicas, compare.Options{Compacted: true, Most: 1000})
	p := clusteraudit.Merge([]int32{0, 1, 2}, replicas, pairs)
	var r repair
	for _, f := range p.Findings {
		c.requireWholeKey(f.Kind, f.Key)
		r.keys = append(r.keys, string(f.Key))
		seen.count("audit, ambiguous", f.Ambiguous)
		overwritten := f.Kind == compare.AbortedBecomesCommitted && slices.Contains(
			c.mismatched(int(f.Broker), otherMarker), string(f.Key)) &&
			!slices.Contains(c.reads(int(f.Broker))[string(f.Key)],
				string(f.Returns[f.Broker].Value))
		if !f.Ambiguous && !overwritten {
			seen.count("audit, unambiguous", true)
			c.requireWrong(seen, int(f.Broker), f.Kind, string(f.Key))
		}
	}
	rebuild := p.Rebuild()
	seen.count("audit, rebuild", len(rebuild) > 0)
	for source := range c.logs { // The steps leave the choice of the leader to the operator.
		if !slices.Contains(rebuild, int32(source)) {
			r.rebuilds = nil
			for _, broker := range rebuild {
				r.rebuilds = append(r.rebuilds, [2]int{int(broker), source})
			}
			c.checkRepair(r)
		}
	}
}

func (c *cluster) inSync() bool {
	return !slices.ContainsFunc(c.lineage, func(l []int32) bool {
		return !slices.Equal(l, c.lineage[c.leader])
	})
}

// Findings and steps are judged by the producers' own record of what they committed.
func TestAdviceBlamesNoCorrectReplicaAndLosesNoLiveValue(t *testing.T) {
	rapid.Check(t, adviceProperty(newCoverage(t)))
}

// In this case a lagging replica has the last copy of a value, and then a tombstone whose ABORT the
// other replica has lost.
func TestAnUndecidedDeleteForbidsARebuild(t *testing.T) {
	fixedseed.Replay(t, "34827425536753", adviceProperty(nil))
}

func TestAnUndecidedDeleteThatBothReplicasHaveForbidsARebuild(t *testing.T) {
	fixedseed.Replay(t, "32920046259223", adviceProperty(nil))
}

func adviceProperty(seen coverage) func(*rapid.T) {
	const historiesPerCase = 10
	return func(t *rapid.T) {
		seed := rapid.SliceOfN(rapid.Byte(), 32, 32).Draw(t, "seed")
		random := rand.New(rand.NewChaCha8([32]byte(seed)))
		for i := range historiesPerCase {
			c := newCluster(t, 2+min(random.IntN(3), 1), random.IntN(6) > 0)
			c.version = []int{0, 1, 1, 2, 2}[i%5]
			c.playRandomHistory(random)
			c.t = described{t, c}
			seen.countFaults(c)
			opt := compare.Options{Compacted: c.compacted, Uncompacted: !c.compacted, Most: 1000}
			for _, pair := range compare.All(c.replicas(), opt).Pairs {
				c.checkFindings(seen, pair)
			}
			if c.version > 0 && slices.Contains(c.damaged, true) {
				c.checkMarkersAlone(seen, opt)
			}
			c.checkRepair(c.readAdvice(seen, compare.Options{Most: 1 + random.IntN(3)}))
			if len(c.logs) == 3 && c.compacted && c.inSync() {
				c.checkAudit(seen)
			}
		}
	}
}

// described adds the history to a failure.
type described struct {
	require.TestingT
	c *cluster
}

func (d described) Errorf(format string, args ...any) {
	text := fmt.Sprintf("transaction.version %d, compacted %t, forked %t, damaged %v",
		d.c.version, d.c.compacted, d.c.forked, d.c.damaged)
	add := func(name string, writes []write) {
		text += "\n" + name + ":"
		for _, w := range writes {
			text += fmt.Sprintf(" %d:%s=%s", w.offset, strings.Trim(w.key, "k"), w.value)
			if w.txn != nil {
				text += fmt.Sprint(*w.txn)
			}
		}
	}
	add("written", d.c.writes)
	for i := range d.c.logs {
		add(fmt.Sprint("replica ", i), d.c.held(i))
	}
	d.TestingT.Errorf("%s\n"+format, append([]any{strings.ToValidUTF8(text, "?")}, args...)...)
}

func TestAnUncleanElectionIsNotReportedAsACertainDelete(t *testing.T) {
	p := newCluster(t, 2, true)
	p.produce("K", "v1")
	p.produce("L", "l1")
	p.replicate(1)
	p.produce("K", "v2")
	p.produce("roll", "1")
	p.compact(0)
	p.elect(1)
	p.produce("N", "n1")
	p.replicate(0)

	r := p.compare(compare.Options{Compacted: true})
	require.Len(t, r.Found, 1)
	require.Contains(t, r.Found[0].Causes(), compare.UncleanElection)
	require.Contains(t, strings.Join(r.Lines(), "\n"), "or record-missing in A")
	require.Equal(t, []compare.Step{{Action: compare.BackUp, Replica: -1},
		{Action: compare.Reconcile, Replica: -1}, {Action: compare.KeepBoth, Replica: -1}},
		r.Advice())
}
