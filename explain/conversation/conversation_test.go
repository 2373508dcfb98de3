package conversation

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
)

func played(t testing.TB, commands ...string) *trace.Player {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, command := range commands {
		require.NoError(t, p.Do(command, trace.StepsMax))
	}
	return p
}

func whole(tl *trace.Timeline, q Question) *Conversation { return Read(tl, 1, tl.Len(), q, nil) }

func following(tl *trace.Timeline, name string) Question {
	return Question{Record: &Choice{ID: fate.Read(tl, 1, tl.Len(), nil).Find(name, nil).ID}}
}

func playing(kinds ...string) *Scene { return &Scene{Scene: subject.Scene{Play: kinds}} }

func named(t *testing.T, c *Conversation, name Name) int {
	i := slices.IndexFunc(c.Turns, func(t *Turn) bool { return t.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return i
}

func TestARollHasAWorldOfItsOwn(t *testing.T) {
	tl := played(t, "cluster", "topic orders internal.segment.bytes=100", "producer shop",
		"produce shop orders records=(a=1)", "produce shop orders records=(b=2)").Timeline()
	c := whole(tl, Question{})
	var segmentsAndEnds [][2]int
	for _, turn := range c.Turns[named(t, c, RollDue):][:3] {
		l := replicaOf(turn.After, turn.From, turn.Partition()).Log
		segmentsAndEnds = append(segmentsAndEnds, [2]int{len(l.Segments), int(l.EndOffset)})
	}
	assert.Equal(t, [][2]int{{1, 1}, {2, 1}, {2, 2}}, segmentsAndEnds)
}

func TestAnAddressDependsOnNeitherQuestionNorRange(t *testing.T) {
	tl := played(t, "cluster brokers=3", "topic orders replicas=3", "producer shop",
		"produce shop orders records=(a=1)").Timeline()
	all := whole(tl, Question{})
	at := all.Turns[named(t, all, Watermark)].Address
	part := Read(tl, at.Step, at.Step, Question{Scene: playing("hw")}, nil)
	assert.Equal(t, at, part.Turns[named(t, part, Watermark)].Address)

	parsed, err := ParseAddress(at.String())
	require.NoError(t, err)
	assert.Equal(t, at, parsed)
	for _, text := range []string{"", "1.2", "1.2.3.0", "1.2.3.4.5", "0.0.0", "1.-2.3", "1.2.x"} {
		_, err := ParseAddress(text)
		assert.Error(t, err, text)
	}
}

func busy(t testing.TB, span api.Span) *trace.Timeline {
	p := played(t, "cluster brokers=3", "topic orders replicas=3", "producer shop",
		"traffic shop orders every=500ms")
	require.NoError(t, p.RunClock(span))
	require.NoError(t, p.Do("kill b2", trace.StepsMax))
	return p.Timeline()
}

func TestFollowingABusyKeyKeepsItsLatestRecordAndLittleElse(t *testing.T) {
	p := played(t, "cluster brokers=3", "topic orders replicas=3", "producer shop",
		"traffic shop orders every=500ms customers names=(alice)")
	require.NoError(t, p.RunClock(6*api.Minute+200*api.Millisecond))
	tl := p.Timeline()
	c := whole(tl, following(tl, "alice"))
	end := tl.World(tl.Len()).Clusters[0].LeaderReplica(0, 0).Log.EndOffset
	assert.Equal(t, end-1, c.Turns[named(t, c, Append)].Records.Named[0].Offset)
	assert.Less(t, len(c.all), 1200)
}

func TestALongStepKeepsFewTurnsAndCountsTheOthers(t *testing.T) {
	tl := busy(t, 3*api.Minute)
	c := whole(tl, Question{})
	var written int64
	for _, turn := range c.all {
		if turn.Name == Append {
			written += turn.Records.Count + turn.Omitted.Records
		}
	}
	end := tl.World(tl.Len())
	assert.Equal(t, end.Clusters[0].LeaderReplica(0, 0).Log.EndOffset, written)
	assert.Less(t, len(c.all), 1500)
	assert.Equal(t, end.Hash(), c.Turns[len(c.Turns)-1].After.Hash())

	since := end.Now.Add(-api.Second)
	assert.GreaterOrEqual(t, whole(tl, Question{Since: since}).Start.Now, since)
	assert.Nil(t, Read(tl, 1, tl.Len(), Question{}, func(api.Time) bool { return false }))
}

func BenchmarkRead(b *testing.B) {
	for _, span := range []api.Span{3 * api.Minute, 30 * api.Minute} {
		tl := busy(b, span)
		for name, since := range map[string]api.Time{"start": 0,
			"end": api.Start.Add(span - api.Second)} {
			b.Run(name+"/"+span.String(), func(b *testing.B) {
				for b.Loop() {
					Read(tl, 1, tl.Len(), Question{Since: since}, nil)
				}
			})
		}
	}
}

func TestALeaderIsNotShownBeforeItsElection(t *testing.T) {
	tl := played(t, "cluster brokers=3", "topic orders assignment=(b1:b2:b3)", "kill b1",
		"wait 20s").Timeline()
	c := Read(tl, 3, tl.Len(), Question{}, nil)
	elected := c.Turns[named(t, c, Leader)]
	assert.Equal(t, "b1", elected.Before.Clusters[0].Partition(0, 0).Leader.String())
	assert.Equal(t, "b2", elected.After.Clusters[0].Partition(0, 0).Leader.String())
}

func TestOneRequestWritesItsPartitionsInTurn(t *testing.T) {
	tl := played(t, "cluster", "topic orders partitions=2", "producer shop linger.ms=50",
		"send shop orders partition=0 count=1", "send shop orders partition=1 count=1",
		"wait 1s").Timeline()
	c := whole(tl, Question{})
	require.Len(t, slices.DeleteFunc(slices.Clone(c.Turns), called(Append)), len(c.Turns)-2)
	for i, turn := range c.Turns[named(t, c, Append):][:2] {
		b := turn.After.Broker(turn.From)
		assert.EqualValues(t, i+1, b.Replica(0, 0).Log.EndOffset+b.Replica(0, 1).Log.EndOffset)
	}
}

func TestASequenceNumberIsToldOnlyWhereItDecides(t *testing.T) {
	p := played(t, "cluster", "topic orders", "producer shop", "produce shop orders records=(a=1)")
	named(t, whole(p.Timeline(), Question{}), Produce)
	declared := &Scene{Stops: []Stop{{Why: []why.Why{why.SequenceNext}}}}
	named(t, whole(p.Timeline(), Question{Scene: declared}), ProduceNumbered)

	for _, command := range []string{"drop-response shop", "produce shop orders records=(b=2)"} {
		require.NoError(t, p.Do(command, trace.StepsMax))
	}
	named(t, whole(p.Timeline(), Question{}), ProduceNumbered)
}

func TestWithoutItsSwapAPassRemovesItsRecordsAtTheLastVerdict(t *testing.T) {
	tl := played(t, "cluster", "topic state cleanup.policy=compact segment.ms=1000",
		"producer shop", "produce shop state records=(a=1, a=2, a=3)", "wait 2s",
		"produce shop state records=(b=1)", "clean b1 state", "stop b1").Timeline()
	drop := latest(whole(tl, Question{Scene: playing("drop")}).Turns, called(Drop))
	q := Question{Walker: fate.NewWalker(drop.After)}
	assert.Len(t, q.RecordsIn(drop.Before, drop.From, drop.Partition(), 0, 2), 3)
	assert.Len(t, q.RecordsIn(drop.After, drop.From, drop.Partition(), 0, 2), 1)
}

func TestTheResultNamesOnlyHarmOfItsOwnRange(t *testing.T) {
	tl := played(t, "cluster", "topic orders", "producer shop enable.idempotence=false",
		"drop-response shop", "produce shop orders records=(a=1)", "stop b1").Timeline()
	end := tl.World(tl.Len())
	assert.Empty(t, HarmBetween(tl.World(tl.Len()-1), end))
	harm := HarmBetween(tl.World(0), end)
	require.Len(t, harm, 1)
	q := Question{Harms: [][]world.Damage{harm}, Walker: fate.NewWalker(end)}
	q.Record = q.ChoiceOf(&harm[0])
	c := whole(tl, q)
	assert.Equal(t, []Address{c.Turns[named(t, c, AppendAgain)].Address,
		c.Turns[named(t, c, Append)].Address}, c.Turns[len(c.Turns)-1].Causes)
}

func TestARefusalComparesTheISRWithItsMinimum(t *testing.T) {
	tl := played(t, "cluster brokers=2", "topic orders replicas=2 min.insync.replicas=2",
		"producer shop", "stop b2", "send shop orders count=1", "wait 1s").Timeline()
	c := whole(tl, Question{})
	for _, name := range []Name{LeavesISR, Refuse} {
		assert.Equal(t, decision.Test{Rule: decision.MinISR, Value: 1, Limit: 2},
			c.Turns[named(t, c, name)].Test, name)
	}
}

func TestARequestLeavesBeforeItsSenderCrashes(t *testing.T) {
	tl := played(t, "cluster latency=50ms", "topic orders", "producer shop linger.ms=0",
		"produce shop orders records=(a=1)", "send shop orders records=(b=2)", "wait 10ms",
		"crash shop", "wait 1s").Timeline()
	c := whole(tl, following(tl, "b"))
	departure, crash, arrival := c.Turns[0], c.Turns[1], c.Turns[0].Arrival
	assert.Equal(t, Append, c.Turns[2].Name)
	assert.Contains(t, c.Turns[2].Folded, arrival, "the arrival is the first part of that press")
	assert.Equal(t, []Leg{Departure, Arrival}, []Leg{departure.Leg, arrival.Leg})
	assert.Equal(t, departure.Address, arrival.Left)
	assert.EqualValues(t, 1, crash.Number(PendingSends))
}

func TestAnOKForASingleCopyIsNeverFolded(t *testing.T) {
	tl := played(t, "cluster brokers=2", "topic orders replicas=2", "producer shop",
		"produce shop orders count=1", "stop b2", "produce shop orders count=1").Timeline()
	c := whole(tl, Question{})
	assert.EqualValues(t, 1, c.Turns[named(t, c, OKAlone)].Event.From)
}

func TestTheISRIsTestedAgainstItsMinimum(t *testing.T) {
	for acks, name := range map[string]Name{"all": Refuse, "1": WatermarkHeld} {
		tl := played(t, "cluster brokers=3", "topic orders replicas=3 min.insync.replicas=3",
			"producer shop enable.idempotence=false retries=0 acks="+acks, "stop b3",
			"produce shop orders records=(a=1)").Timeline()
		c := whole(tl, Question{})
		assert.Equal(t, decision.Test{Rule: decision.MinISR, Value: 2, Limit: 3},
			c.Turns[named(t, c, name)].Test)
	}
}
