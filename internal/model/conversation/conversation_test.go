package conversation

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/trace"
	"highwater/core/world"
	"highwater/internal/base/subject"
)

func played(t testing.TB, commands ...string) *trace.Player {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, command := range commands {
		require.NoError(t, p.Do(command, trace.StepsMax))
	}
	return p
}

func named(t *testing.T, c *Conversation, name string) int {
	i := slices.IndexFunc(c.Turns, func(t Turn) bool { return t.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return i
}

func TestARollHasAWorldOfItsOwn(t *testing.T) {
	tl := played(t, "cluster", "topic orders internal.segment.bytes=100", "producer shop",
		"produce shop orders records=(a=1)", "produce shop orders records=(b=2)").Timeline()
	c := Read(tl, 1, tl.Len(), Focus{})
	var segmentsAndEnds [][2]int
	for _, turn := range c.Turns[named(t, c, "roll-due"):][:3] {
		l := replicaOf(turn.After, turn.From, turn.partition()).Log
		segmentsAndEnds = append(segmentsAndEnds, [2]int{len(l.Segments), int(l.EndOffset)})
	}
	assert.Equal(t, [][2]int{{1, 1}, {2, 1}, {2, 2}}, segmentsAndEnds)
}

func TestAnAddressDependsOnNeitherFocusNorRange(t *testing.T) {
	tl := played(t, "cluster brokers=3", "topic orders replicas=3", "producer shop",
		"produce shop orders records=(a=1)").Timeline()
	all := Read(tl, 1, tl.Len(), Focus{})
	at := all.Turns[named(t, all, "hw")].Address
	part := Read(tl, at.Step, at.Step, Focus{Cast: subject.Cast{Brokers: []string{"b1"}}})
	assert.Equal(t, at, part.Turns[named(t, part, "hw")].Address)

	parsed, err := ParseAddress(at.String())
	require.NoError(t, err)
	assert.Equal(t, at, parsed)
	for _, text := range []string{"", "1.2", "1.2.3.4", "0.0.0", "1.-2.3", "1.2.x"} {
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

func TestAHugeStepEndsItsWindowInAFold(t *testing.T) {
	tl := busy(t, 3*api.Minute)
	c := Read(tl, 1, tl.Len(), Focus{})
	require.Equal(t, tl.Len()-1, c.Last)
	end := c.Turns[len(c.Turns)-1]
	assert.Equal(t, "too-long", end.Name)
	assert.Equal(t, tl.World(c.Last).Hash(), end.After.Hash())

	since := end.At.Add(-api.Second)
	late := Read(tl, c.Last, tl.Len(), Focus{Since: since})
	assert.Equal(t, tl.Len(), late.Last)
	assert.GreaterOrEqual(t, late.Turns[0].Before.Now, since)
}

func BenchmarkRead(b *testing.B) {
	for _, span := range []api.Span{3 * api.Minute, 30 * api.Minute} {
		tl := busy(b, span)
		for name, since := range map[string]api.Time{"start": 0,
			"end": api.Start.Add(span - api.Second)} {
			b.Run(name+"/"+span.String(), func(b *testing.B) {
				for b.Loop() {
					Read(tl, 1, tl.Len(), Focus{Since: since})
				}
			})
		}
	}
}

func TestALeaderIsNotShownBeforeItsElection(t *testing.T) {
	tl := played(t, "cluster brokers=3", "topic orders assignment=(b1:b2:b3)", "kill b1",
		"wait 20s").Timeline()
	c := Read(tl, 3, tl.Len(), Focus{})
	elected := c.Turns[named(t, c, "leader")]
	assert.Equal(t, "b1", elected.Before.Clusters[0].Partition(0, 0).Leader.String())
	assert.Equal(t, "b2", elected.After.Clusters[0].Partition(0, 0).Leader.String())
}

func TestOneRequestWritesItsPartitionsInTurn(t *testing.T) {
	tl := played(t, "cluster", "topic orders partitions=2", "producer shop linger.ms=50",
		"send shop orders partition=0 count=1", "send shop orders partition=1 count=1",
		"wait 1s").Timeline()
	c := Read(tl, 1, tl.Len(), Focus{})
	for i, turn := range c.Turns[named(t, c, "append"):][:2] {
		b := turn.After.Broker(turn.From)
		assert.EqualValues(t, i+1, b.Replica(0, 0).Log.EndOffset+b.Replica(0, 1).Log.EndOffset)
	}
}

func TestASequenceNumberIsToldOnlyWhereItDecides(t *testing.T) {
	p := played(t, "cluster", "topic orders", "producer shop", "produce shop orders records=(a=1)")
	read := func(f Focus) *Conversation { return Read(p.Timeline(), 1, p.Timeline().Len(), f) }
	named(t, read(Focus{}), "produce")
	named(t, read(Focus{ShowsRequests: true}), "produce-numbered")

	for _, command := range []string{"drop-response shop", "produce shop orders records=(b=2)"} {
		require.NoError(t, p.Do(command, trace.StepsMax))
	}
	named(t, read(Focus{}), "produce-numbered")
}

func TestWithoutFilesAPassRemovesItsRecordsInOnePress(t *testing.T) {
	tl := played(t, "cluster", "topic state cleanup.policy=compact segment.ms=1000",
		"producer shop",
		"produce shop state records=(a=1, a=2, a=3)", "wait 2s",
		"produce shop state records=(b=1)",
		"clean b1 state", "stop b1").Timeline()
	c := Read(tl, 1, tl.Len(), Focus{HidesSegments: true})
	drop := c.Turns[named(t, c, "drop")]
	assert.Len(t, drop.Records, 2)
	assert.Len(t, recordsIn(replicaOf(drop.Before, drop.From, drop.partition()), 0, 2), 3)
	assert.Len(t, recordsIn(replicaOf(drop.After, drop.From, drop.partition()), 0, 2), 1)
}

func TestTheResultNamesOnlyHarmOfItsOwnRange(t *testing.T) {
	tl := played(t, "cluster", "topic orders", "producer shop enable.idempotence=false",
		"drop-response shop", "produce shop orders records=(a=1)", "stop b1").Timeline()
	end := tl.World(tl.Len())
	assert.Empty(t, HarmBetween(tl.World(tl.Len()-1), end))
	harm := HarmBetween(tl.World(0), end)
	require.Len(t, harm, 1)
	c := Read(tl, 1, tl.Len(), Focus{})
	c.Conclude([][]world.Damage{harm})
	assert.Equal(t, c.Turns[named(t, c, "append-again")].Address, c.Turns[len(c.Turns)-1].Cause)
}

func TestAnOKForASingleCopyIsNeverFolded(t *testing.T) {
	tl := played(t, "cluster brokers=2", "topic orders replicas=2", "producer shop",
		"produce shop orders count=1", "stop b2", "produce shop orders count=1").Timeline()
	c := Read(tl, 1, tl.Len(), Focus{})
	assert.EqualValues(t, 1, c.Turns[named(t, c, "ok-alone")].Event.From)
}
