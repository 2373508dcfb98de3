package layout

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// predict is an independent statement of Kafka's rules for one partition, without a simulation.
func predict(k kind) (outcome Outcome) {
	var survivors, before [eligible + 1]int
	for _, r := range k.replicas[:k.count] {
		before[r.state]++
		if !r.lost {
			survivors[r.state]++
		}
	}
	isr, isrBefore := survivors[leading]+survivors[inSync], before[leading]+before[inSync]
	if isrBefore == 0 {
		if k.rolling {
			return 0 // nothing restarts; the state before the failure is reported instead
		}
		return WritesStop | ConsumersStop
	}
	if k.noQuorum {
		return predictWithoutQuorum(k, survivors[leading] > 0)
	}
	if k.rolling {
		isr = isrBefore - 1
	}
	if k.acks != "all" && survivors[leading] == 0 && (!k.rolling || isr > 0) {
		outcome |= RecordsLost
	}
	inSyncFollowerLeads := isr > 0
	switch {
	case isr > 0:
	case survivors[eligible] > 0:
		isr = 1
		if k.acks != "all" {
			outcome |= RecordsLost
		}
	case k.unclean && survivors[lagging] > 0:
		isr = 1
		if k.acks != "all" || k.minISR < k.count { // or every replica has every record
			outcome |= RecordsLost
		}
	case k.rolling:
		return outcome | WritesStop | ConsumersStop
	default:
		return WritesStop | ConsumersStop | RecordsLost
	}
	switch {
	case isr >= k.minISR:
	case k.acks != "all":
		outcome |= ConsumersStop // the high watermark stands still
	case k.offsets:
		outcome |= WritesStop | ConsumersStop
	case survivors[leading] == 0 && isrBefore >= k.minISR && inSyncFollowerLeads:
		outcome |= WritesStop | ConsumersStall // its high watermark was one fetch behind
	default:
		outcome |= WritesStop
	}
	return outcome
}

// predictWithoutQuorum is for the loss of a member of the ISR, which then keeps its place in it.
func predictWithoutQuorum(k kind, leaderSurvives bool) Outcome {
	switch {
	case !leaderSurvives:
		k.noQuorum = false // the election follows when the controllers return
		return WritesStop | ConsumersStop | predict(k)&RecordsLost
	case k.acks != "all":
		return ConsumersStop
	case k.offsets:
		return WritesStop | ConsumersStop
	}
	return WritesStop
}

func randomLayout(random *rand.Rand) *Layout {
	l := &Layout{}
	for i := range 3 + random.IntN(4) {
		l.Brokers = append(l.Brokers, Broker{ID: 1000 * i, Rack: zoneName(random.IntN(3)),
			Down: i > 0 && random.IntN(12) == 0})
	}
	if random.IntN(3) == 0 {
		for _, b := range l.Brokers[:1+2*random.IntN(2)] {
			l.Controllers = append(l.Controllers, Controller(b))
		}
	}
	for _, name := range []string{"orders", "payments", "__consumer_offsets"} {
		factor := 1 + random.IntN(min(4, len(l.Brokers)))
		t := Topic{Name: name, MinISR: 1 + random.IntN(3), Unclean: random.IntN(4) == 0,
			Partitions: l.place(1+random.IntN(4), factor)}
		for i := range t.Partitions {
			p := &t.Partitions[i]
			if len(p.ISR) < 2 {
				continue
			}
			random.Shuffle(len(p.ISR), func(a, b int) { p.ISR[a], p.ISR[b] = p.ISR[b], p.ISR[a] })
			all := p.ISR
			p.Leader = all[0]
			if random.IntN(3) == 0 {
				p.ISR = all[:1+random.IntN(len(all))]
			}
			if least := min(t.MinISR, factor, len(all)); len(p.ISR) < least && random.IntN(2) == 0 {
				p.ELR = all[len(p.ISR):least]
			}
		}
		l.Topics = append(l.Topics, t)
	}
	return l
}

func TestEverySmallKindAgreesWithKafkasRules(t *testing.T) {
	followers := []replica{{inSync, false}, {inSync, true}, {lagging, false}, {lagging, true},
		{down, false}}
	lists := [][]replica{{{leading, true}}}
	for i, first := range followers {
		lists = append(lists, []replica{{leading, true}, first})
		for _, second := range followers[i:] {
			lists = append(lists, []replica{{leading, true}, first, second})
		}
	}
	for _, list := range lists {
		for variant := range 4 * len(list) {
			k := kind{count: len(list), minISR: 1 + variant/4, unclean: variant&1 != 0,
				acks: []string{"all", "1"}[variant>>1&1]}
			copy(k.replicas[:], list)
			got, err := simulate(k)
			require.NoError(t, err)
			require.Equal(t, predict(k), got, "%+v", k)
		}
	}
}

func TestRandomLayoutsAgreeWithKafkasRules(t *testing.T) {
	random, seen := rand.New(rand.NewPCG(1, 2)), map[kind]Outcome{}
	for i := range 60 {
		_, err := simulateFailures(randomLayout(random), []string{"all", "1", "0"}[i%3], seen)
		require.NoError(t, err)
	}
	for k, got := range seen {
		if predict(k) != got {
			t.Errorf("%+v: simulated %05b, predicted %05b", k, got, predict(k))
		}
	}
	require.Greater(t, len(seen), 300)
}

// Check visits only the failures that touch a partition. Visiting all must give the same table.
func TestUntouchedPartitionsStayAsTheyAre(t *testing.T) {
	random, simulated := rand.New(rand.NewPCG(3, 4)), map[kind]Outcome{}
	for range 20 {
		r, err := simulateFailures(randomLayout(random), "all", simulated)
		require.NoError(t, err)
		for f := range r.Failures {
			all := func(topic int) (list []Outcome) {
				for _, p := range r.Layout.Topics[topic].Partitions {
					list = append(list, r.partitionOutcome(topic, &p, f))
				}
				return list
			}
			var want Outcome
			for _, outcome := range all(0) {
				want |= outcome
			}
			groups := all(r.offsets)
			working := slices.DeleteFunc(slices.Clone(groups),
				func(o Outcome) bool { return o&ConsumersStop != 0 })
			if len(working) == 0 {
				want |= ConsumersStop
			} else if len(working) < len(groups) && want&ConsumersStop == 0 {
				want |= SomeGroupsStop
			}
			if want&ConsumersStop != 0 {
				want &^= ConsumersStall
			}
			require.Equal(t, want, r.Outcomes[0][f])
		}
	}
}
