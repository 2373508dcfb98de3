package conversation_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
)

func find(t *testing.T, turns []*conversation.Turn, name conversation.Name) *conversation.Turn {
	i := slices.IndexFunc(turns, func(t *conversation.Turn) bool { return t.Name == name })
	require.GreaterOrEqual(t, i, 0, name)
	return turns[i]
}

func TestAFoldOpensIntoGroupsThatPartAtTheLongestPauses(t *testing.T) {
	for _, row := range []struct {
		rule  string
		turns int
		// pauses precede the turns with these indexes, and each is longer than the one before.
		pauses []int
		want   string
	}{
		{rule: "Eight turns are eight presses.", turns: 8, want: "1 1 1 1 1 1 1 1"},
		{rule: "Nine are two groups.", turns: 9, pauses: []int{5}, want: "5 4"},
		{rule: "Sixteen still are.", turns: 16, pauses: []int{9, 6}, want: "6 10"},
		{rule: "Seventeen are three.", turns: 17, pauses: []int{4, 11}, want: "4 7 6"},
		{rule: "A group has at least half of its share.",
			turns: 16, pauses: []int{4, 3}, want: "4 12"},
		{rule: "It has less than one and a half.", turns: 16, pauses: []int{11, 12}, want: "11 5"},
		{rule: "A group can have a single turn.",
			turns: 24, pauses: []int{11, 12}, want: "11 1 12"},
		{rule: "There are never more than eight.", turns: 80,
			pauses: []int{10, 20, 30, 40, 50, 60, 70}, want: "10 10 10 10 10 10 10 10"},
	} {
		fold, at := &conversation.Turn{}, api.Start
		for i := range row.turns {
			at = at.Add(api.Span(slices.Index(row.pauses, i)+2) * api.Second)
			fold.Folded = append(fold.Folded, &conversation.Turn{At: at})
		}
		assert.Equal(t, row.want, each(fold.Opened(), func(toldTurn *conversation.Turn) string {
			if toldTurn.Kind != conversation.Fold {
				return "1"
			}
			require.Greater(t, len(toldTurn.Folded), 1, row.rule)
			assert.Equal(t, api.Span(toldTurn.At-toldTurn.Folded[0].At), toldTurn.Span, row.rule)
			return fmt.Sprint(len(toldTurn.Folded))
		}), row.rule)
	}
}

func TestALinkRevealsATurnThatHasLostItsPress(t *testing.T) {
	s := play(t, "cluster latency=50ms; topic t; producer p linger.ms=0; produce p t key=z; "+
		">> send p t key=a; wait 10ms; alter t retention.ms=-1; wait 1s")
	linked := s.read(conversation.Question{})
	departure := find(t, linked.Turns, conversation.Produce).Address
	write := find(t, linked.Turns, conversation.Append).Address
	assert.False(t, linked.Reveal(departure), "it has its press")

	c := s.read(conversation.Question{Scene: &conversation.Scene{
		Scene: subject.Scene{Play: []string{"roll"}}}})
	foldedAt := func(a conversation.Address) *conversation.Turn {
		turns := c.Turns[c.Find(a)].Folded
		i := slices.IndexFunc(turns, func(t *conversation.Turn) bool { return t.Address == a })
		require.GreaterOrEqual(t, i, 0, a)
		return turns[i]
	}
	assert.Empty(t, foldedAt(write).Faults)
	assert.False(t, c.Reveal(write), "it is in a fold already")
	assert.Len(t, foldedAt(write).Faults, 1)
	assert.True(t, c.Reveal(departure))
	assert.Equal(t, conversation.Departure, foldedAt(departure).Leg)
	assert.Equal(t, conversation.Arrival, foldedAt(departure).Arrival.Leg)
	assert.False(t, c.Reveal(departure), "it is added only once")
}

func TestTheTurnsOfAnInstantBeginWithThoseThatHaveACut(t *testing.T) {
	c := play(t, "ONE_BROKER max.request.size=100; wait 1s; alter t retention.ms=-1; wait 1s; "+
		"produce p t size=200").read(conversation.Question{})
	failure := find(t, c.Turns, conversation.CallFails)
	assert.Equal(t, "7.0.1 7.0.2 7.0.3 7.0.2.1",
		each(c.TurnsAt(failure.At), conversation.Address.String))
}

func TestTheFirstAddressHasStepOne(t *testing.T) {
	a, err := conversation.ParseAddress("1.0.0")
	require.NoError(t, err)
	assert.Equal(t, conversation.Address{Step: 1}, a)
	_, err = conversation.ParseAddress("0.1.1")
	assert.Error(t, err)
}

func TestARangeOfOneStepHasAResultAndAnEmptyOneHasNoPress(t *testing.T) {
	tl := play(t, "cluster; wait 1s; wait 1s").timeline
	last := conversation.Read(tl, tl.Len(), tl.Len(), conversation.Question{}, nil)
	require.Len(t, last.Turns, 1)
	assert.Equal(t, tl.Len(), last.Turns[0].Address.Step)
	empty := conversation.Read(tl, tl.Len()+1, tl.Len(), conversation.Question{}, nil)
	assert.Equal(t, -1, empty.Find(conversation.Address{Step: 1}))
}

func TestADetailIsAVerbOrAReasonOrACase(t *testing.T) {
	c := play(t, "ONE_BROKER; >> alter t retention.ms=-1; produce p t key=a").
		read(conversation.Question{})
	assert.Equal(t, "alter", find(t, c.Turns, conversation.Command).Detail())
	assert.Equal(t, "sequence-first", find(t, c.Turns, conversation.Append).Detail())
	assert.Equal(t, "only-replica", find(t, c.Turns, conversation.OK).Detail())
	assert.Empty(t, (&conversation.Turn{Case: conversation.ClosesSegment}).Detail())
}

func TestATurnLeadsToTheNextStop(t *testing.T) {
	scene := &conversation.Scene{Stops: []conversation.Stop{{Name: "a", Step: 2},
		{Name: "b", Step: 4}}}
	for step, want := range map[int]string{1: "a", 2: "a", 3: "b", 4: "b", 5: ""} {
		turn := &conversation.Turn{Address: conversation.Address{Step: step}}
		assert.Equal(t, want, scene.StopOf(turn), step)
		assert.Empty(t, (*conversation.Scene)(nil).StopOf(turn))
	}
}

func TestTheLastWaitOfBackgroundTrafficIsNotCompared(t *testing.T) {
	until := func(beginning string) api.Span {
		return conversation.ComparableUntil(play(t, beginning+"; clock 50s").end(),
			play(t, beginning+"; clock 40s").end()).Since()
	}
	assert.Equal(t, 50*api.Second, until("ONE_BROKER"))
	assert.Equal(t, 5*api.Second, until("ONE_BROKER; traffic p t every=1m"))
}

func TestHarmIsNewIfItsKindPartitionTimeOrCountIs(t *testing.T) {
	const twice = "drop-response p; produce p t records=(a=1); "
	for _, row := range []struct{ rule, later, want string }{
		{rule: "Old damage is left out.", later: "wait 1s"},
		{rule: "Damage can grow.", later: twice + "wait 1s", want: "2 duplicated in topic 0"},
		{rule: "Another topic's is new.",
			later: "drop-response p; produce p u records=(a=1)", want: "1 duplicated in topic 1"},
		{rule: "So is another kind.",
			later: "produce p t records=(b=2); kill b1 losing=1; start b1; wait 15s",
			want:  "1 lost in topic 0"},
	} {
		s := play(t, "ONE_BROKER NOT_IDEMPOTENT; topic u; "+twice+">> "+row.later)
		harm := conversation.HarmBetween(s.timeline.World(s.first-1), s.end())
		assert.Equal(t, row.want, each(harm, func(d world.Damage) string {
			return words(d.Count, d.Kind, "in topic", d.TP.Topic)
		}), row.rule)
	}
}

func TestDamageIsAlikeInKindAndPartition(t *testing.T) {
	w := play(t, "ONE_BROKER NOT_IDEMPOTENT; topic u; drop-response p; produce p t count=2; "+
		"drop-response p; produce p u count=3").end()
	assert.EqualValues(t, 2, conversation.DamageLike(w, &world.Damage{Kind: "duplicated"}))
	assert.Zero(t, conversation.DamageLike(w, &world.Damage{Kind: "lost"}))
}

func TestAConversationKeepsSixtyRepeatsAndMoreOfItsOwnRecords(t *testing.T) {
	s := play(t, "ONE_BROKER acks=0; produce p t count=70 key=k every=10ms; wait 1s")
	everyWrite := func(q conversation.Question) int {
		q.Edits = []*conversation.Edit{{Kinds: []string{"append"}}}
		s.read(q)
		return q.Edits[0].Matched
	}
	assert.Equal(t, 60, everyWrite(conversation.Question{}))
	assert.Equal(t, 70, everyWrite(conversation.Question{Scene: &conversation.Scene{
		Subject: &subject.Subject{Keys: []subject.Key{{Name: "k"}}}}}))
}

func TestARecordsStoryKeepsLittleOfLongBackgroundTraffic(t *testing.T) {
	const move = "alter t retention.ms=-1; "
	var (
		traffic = "traffic p t every=10ms; " + strings.Repeat("clock 700ms; "+move, 7) +
			"@before; clock 200ms"
		commands = strings.Repeat("produce p t count=70 every=10ms; "+move, 7) +
			"@before; produce p t count=20 every=10ms"
	)
	for _, row := range []struct {
		rule, commands string
		follows        bool
		want           int
	}{
		{rule: "Five repeats are kept.", commands: "wait 5m; " + traffic, follows: true, want: 5},
		{rule: "Not so within five minutes.", commands: traffic, follows: true, want: 20},
		{rule: "Not so without a record.", commands: "wait 5m; " + traffic, want: 20},
		{rule: "Not so without traffic.",
			commands: "wait 5m; " + commands, follows: true, want: 20},
	} {
		s, kept := play(t, "ONE_BROKER linger.ms=0; "+row.commands), 0
		q := conversation.Question{Edits: []*conversation.Edit{{Kinds: []string{"append"},
			Holds: func(t *conversation.Turn) bool {
				if t.Address.Step > s.stops[0].Step {
					kept++
				}
				return false
			}}}}
		if row.follows {
			q.Record = &conversation.Choice{ID: fate.Read(s.timeline, 1, s.stops[0].Step, nil).
				Rows[0].ID}
		}
		s.read(q)
		assert.Equal(t, row.want, kept, row.rule)
	}
}

func TestALeaderHasAReportBeforeItMovesItsLimit(t *testing.T) {
	c := play(t, "COORDINATED COMPACTED delete.retention.ms=1000; producer p; "+
		"produce p t records=(a, b=1) every=2s; >> wait 30s").read(conversation.Question{})
	report := find(t, c.Turns, conversation.Collected)
	before := report.Before.Clusters[0].LeaderReplica(0, 0).Coordinator
	after := report.After.Clusters[0].LeaderReplica(0, 0).Coordinator
	assert.NotEqual(t, before.Peers, after.Peers)
	assert.Equal(t, before.MTRO, after.MTRO)
}

func TestTheOmittedWritesOfEachLogAreCountedApart(t *testing.T) {
	c := play(t, "cluster brokers=2; topic t assignment=(b1); topic u assignment=(b1, b2); "+
		"producer p linger.ms=0; >> send p t count=70 every=10ms; wait 1s; "+
		"produce p u partition=0 count=7 every=10ms; produce p u partition=1 count=3 every=10ms").
		read(conversation.Question{})
	written := map[string]int64{}
	for _, toldTurn := range c.Turns {
		for _, turn := range append(slices.Clone(toldTurn.Folded), toldTurn) {
			if turn.Name == conversation.Append {
				written[partition(turn)] += turn.Records.Count + turn.Omitted.Records
			}
		}
	}
	assert.Equal(t, map[string]int64{"t-0": 70, "u-0": 7, "u-1": 3}, written)
}
