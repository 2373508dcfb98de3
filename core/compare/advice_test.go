package compare_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/cleaner"
	"highwater/core/compare"
	"highwater/core/log"
	"highwater/core/record"
)

// pair is a partition with two replicas. Every produced value is unique.
type pair struct {
	t         *testing.T
	logs      [2]*log.Log
	compacted bool
	leader    int
	epoch     int32
	now       int64
	// shared is the offset up to which the follower has the leader's history.
	shared int64
	// history is what the application produced for each key; "" is a tombstone.
	history map[string][]string
}

func newPair(t *testing.T, compacted bool) *pair {
	c := log.DefaultConfig()
	c.Compact, c.Delete, c.DeleteRetentionMs = compacted, !compacted, 0
	c.HasInternalSegmentBytes, c.InternalSegmentBytes = true, 100
	return &pair{t: t, compacted: compacted, now: start, history: map[string][]string{},
		logs: [2]*log.Log{log.New("t-0", c, start), log.New("t-0", c, start)}}
}

func (p *pair) produce(key, value string) {
	p.now++
	r := record.Record{Timestamp: p.now, Key: []byte(key)}
	if value != "" {
		r.Value = []byte(value)
	}
	batch := record.Build(record.NewSpec(record.None), []record.Record{r})
	_, code := p.logs[p.leader].AppendLeader(batch, p.epoch, p.now)
	require.Zero(p.t, code)
	p.history[key] = append(p.history[key], value)
}

// replicate truncates the follower's divergent tail and lets it catch up.
func (p *pair) replicate() {
	follower := p.logs[1-p.leader]
	follower.TruncateTo(p.shared, p.now)
	for _, s := range p.logs[p.leader].Segments {
		for _, b := range s.Batches {
			if b.BaseOffset >= follower.EndOffset {
				_, code := follower.AppendFollower([]record.Batch{b}, p.epoch, p.now)
				require.Zero(p.t, code)
			}
		}
	}
	p.shared = follower.EndOffset
}

// elect makes the follower the leader. The election is unclean if it has not caught up.
func (p *pair) elect() {
	p.leader, p.epoch = 1-p.leader, p.epoch+1
	p.logs[p.leader].BecomeLeader(p.epoch)
}

func (p *pair) compact(replica int) {
	l := p.logs[replica]
	p.now++
	l.SetHW(l.EndOffset)
	plan := cleaner.Decide(l, cleaner.Settings{}, p.now)
	cleaner.Apply(l, &plan)
}

func (p *pair) playRandomHistory(random *rand.Rand) {
	for i := range 10 + random.IntN(30) {
		key := fmt.Sprint("k", random.IntN(6))
		switch n := random.IntN(12); {
		case n == 0:
			p.elect()
		case n <= 2:
			p.replicate()
		case n <= 4 && p.compacted:
			p.compact(random.IntN(2))
		case n == 5 && p.compacted:
			p.produce(key, "")
		default:
			p.produce(key, fmt.Sprint("v", i))
		}
	}
	if random.IntN(4) > 0 {
		p.replicate()
	}
	for range random.IntN(4) {
		if l := p.logs[random.IntN(2)]; len(l.Segments) > 1 {
			lost := random.IntN(len(l.Segments) - 1)
			l.Segments = slices.Delete(slices.Clone(l.Segments), lost, lost+1)
		}
	}
}

// readable returns the values that a consumer ends up with from at least one replica.
func (p *pair) readable() map[string]bool {
	values := map[string]bool{}
	for _, l := range p.logs {
		latest := map[string]string{}
		for _, s := range l.Segments {
			for _, b := range s.Batches {
				require.NoError(p.t, b.Walk(nil, func(r *record.Record) error {
					if p.compacted {
						latest[string(r.Key)] = string(r.Value)
					} else {
						values[string(r.Value)] = true
					}
					return nil
				}))
			}
		}
		for _, value := range latest {
			values[value] = true
		}
	}
	return values
}

// live returns, by key, the newest surviving value that the application has not deleted since.
// Without compaction, every surviving value is live.
func (p *pair) live() map[string]string {
	readable, live := p.readable(), map[string]string{}
	for key, values := range p.history {
		for _, value := range values {
			switch {
			case value == "":
				delete(live, key)
			case readable[value] && p.compacted:
				live[key] = value
			case readable[value]:
				live[value] = value
			}
		}
	}
	return live
}

func (p *pair) compare(opt compare.Options) *compare.Report {
	return compare.Replicas(replica("a", p.logs[0]), replica("b", p.logs[1]), opt)
}

// follow carries out the advice. The operator looks up only the keys that the report lists.
func (p *pair) follow(opt compare.Options, done map[compare.Action]int) {
	report, live := p.compare(opt), p.live()
	for i, step := range report.Advice() {
		done[step.Action]++
		require.Equal(p.t, i == 0, step.Action == compare.BackUp)
		require.NotEmpty(p.t, step.Text())
		switch step.Action {
		case compare.ConfirmPolicy:
			opt.Compacted, opt.Uncompacted = p.compacted, !p.compacted
			p.follow(opt, done)
		case compare.ListAll:
			opt.Most = 1000
			p.follow(opt, done)
		case compare.Reconcile:
			leader := p.leader
			for _, d := range report.Found {
				for p.leader = range p.logs { // acks=all: the write reaches both replicas
					p.produce(string(d.Key), live[string(d.Key)])
				}
			}
			p.leader = leader
		case compare.MoveLeader:
			p.leader = step.Replica
		case compare.Rebuild:
			require.NotEqual(p.t, p.leader, step.Replica)
			p.logs[step.Replica] = p.logs[p.leader].Clone()
		case compare.Verify:
			require.True(p.t, p.compare(opt).Same())
		}
	}
}

// The backup does not count as a copy: live values must survive in the replicas themselves.
func TestAdviceNeverRemovesTheLastCopyOfALiveValue(t *testing.T) {
	done := map[compare.Action]int{}
	for seed := range uint64(600) {
		random := rand.New(rand.NewPCG(seed, 0))
		p := newPair(t, seed%3 > 0)
		p.playRandomHistory(random)
		live := p.live()
		p.follow(compare.Options{Most: 1 + random.IntN(3)}, done)
		readable := p.readable()
		for value := range maps.Values(live) {
			require.True(t, readable[value], "seed %d loses %s", seed, value)
		}
	}
	t.Log(done)
	for _, action := range []compare.Action{compare.Reconcile, compare.Rebuild, compare.KeepBoth,
		compare.ListAll} {
		require.GreaterOrEqual(t, done[action], 15, action)
	}
}

func TestAnUncleanElectionIsNotReportedAsACertainDelete(t *testing.T) {
	p := newPair(t, true)
	p.produce("K", "v1")
	p.produce("L", "l1")
	p.replicate()
	p.produce("K", "v2")
	p.produce("roll", "1")
	p.compact(0)
	p.elect()
	p.produce("N", "n1")
	p.replicate()

	r := p.compare(compare.Options{Compacted: true})
	require.Len(t, r.Found, 1)
	require.Contains(t, r.Found[0].Causes(), compare.UncleanElection)
	require.Contains(t, strings.Join(r.Lines(), "\n"), "or record-missing in A")
	require.Equal(t, []compare.Step{{Action: compare.BackUp, Replica: -1},
		{Action: compare.Reconcile, Replica: -1}, {Action: compare.KeepBoth, Replica: -1}},
		r.Advice())
}
