package fate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
)

func TestANameFindsItsRow(t *testing.T) {
	table := tableOf(t, "cluster; topic t; topic u; producer p NOT_IDEMPOTENT; "+
		"produce p t records=(a=1, ab=2, a=2, a, n=null, =7); drop-response p; "+
		"produce p t records=(d=1); raw u records=(r=1); BEGIN_X; produce x u key=x; txn x commit")
	for _, row := range []struct{ rule, name, want string }{
		{rule: "A key means its latest record.", name: "a", want: "a=null@3"},
		{rule: "A value chooses among them.", name: "a=1", want: "a=1@0"},
		{rule: "So does an offset.", name: "a@2", want: "a=2@2"},
		{rule: "Offset 0 is an offset too.", name: "a@0", want: "a=1@0"},
		{rule: "A tombstone's value is null.", name: "a=null", want: "a=null@3"},
		{rule: "It is not empty.", name: "a="},
		{rule: "The text null is a value as well.", name: "n=null", want: "n=null@4"},
		{rule: "The beginning of a key is not the key.", name: "a2"},
		{rule: "The key and the offset must both fit.", name: "ab@2"},
		{rule: "A duplicate is found at either offset.", name: "@7", want: "d=1@6"},
		{rule: "An exact name counts the calls.", name: "@p/1/6", want: "@p/1/6"},
		{rule: "A hand-built record is named by its place.", name: "@1/u-0/0/0", want: "r=1@0"},
		{rule: "An exact name of no call finds nothing.", name: "@p/1/99"},
	} {
		p := printer{Table: table}
		assert.Equal(t, row.want, p.names(table.Find(row.name, nil)), row.rule)
	}
	hasValue := func(row *fate.Row) bool { return !row.Tombstone }
	assert.Equal(t, "a=2", table.Find("a", hasValue).Text(), "a preferred row comes first")
	assert.Equal(t, "a=null", table.Find("a", func(*fate.Row) bool { return false }).Text())
}

func TestANameHasUpToFiftyBytesOfKeyAndValue(t *testing.T) {
	value, key := strings.Repeat("v", 48), strings.Repeat("k", 51)
	table := tableOf(t, fmt.Sprintf("ONE_BROKER; produce p t records=(a=%s, b=%[1]sv, %s=1, c@0=1)",
		value, key))
	p := printer{Table: table}
	assert.Equal(t, "a="+value+"@0 b@1 @p/1/3 c@0=1@3", p.names(table.Rows...))
	assert.Same(t, table.Rows[3], table.Find("c@0", nil))
}

func TestOnlyWhatReachesAnApplicationOrAnOperatorIsAnError(t *testing.T) {
	w := tableOf(t, "TWO_CLUSTERS; topic t; producer p; MAKER").World
	client, maker, broker := w.Producer("p").ID, w.Maker("m").ID, w.Clusters[0].Brokers[0].ID
	const code = errcode.InvalidRecord
	for rule, e := range map[string]event.Event{
		"a failed send":         {Kind: event.SendDone, Node: client, Code: code},
		"a refused command":     {Kind: event.Refused, Node: broker},
		"a refused commit":      {Kind: event.Refused, Node: broker, Peer: client, Group: "g"},
		"a refused read":        {Kind: event.Refused, Node: client, Peer: broker},
		"a busy group's commit": {Kind: event.Refused, Node: client, Why: why.GroupHasMembers},
		"a failed poll":         {Kind: event.PollFailed, Node: client},
		"a refused setting":     {Kind: event.ConfigRefused},
	} {
		assert.True(t, fate.IsError(&e), rule)
	}
	for rule, e := range map[string]event.Event{
		"a successful send":     {Kind: event.SendDone, Node: client},
		"MirrorMaker's send":    {Kind: event.SendDone, Node: maker, Code: code},
		"MirrorMaker's read":    {Kind: event.Refused, Node: maker},
		"a broker's verdict":    {Kind: event.Refused, Node: broker, Peer: client},
		"a refused request":     {Kind: event.Refused, Node: broker, Msg: 1},
		"a retried lookup":      {Kind: event.Refused, Code: errcode.OffsetNotAvailable},
		"a retried OffsetFetch": {Kind: event.Refused, Code: errcode.UnstableOffsetCommit},
		"a mirror's offset":     {Kind: event.Refused, Node: broker, Why: why.GroupHasMembers},
		"a write":               {Kind: event.Appended, Node: broker},
	} {
		assert.False(t, fate.IsError(&e), rule)
	}
}

func TestAProducerInErrorWrapsItsErrorUnlessItIsFenced(t *testing.T) {
	for code, want := range map[errcode.Code]string{
		errcode.ProducerFenced:       "PRODUCER_FENCED",
		errcode.InvalidProducerEpoch: "INVALID_PRODUCER_EPOCH",
		errcode.InvalidTxnState:      "KafkaException",
	} {
		assert.Equal(t, want, fate.ErrorName(code, why.TxnInError))
	}
}

func TestOnlyKafkasOwnTopicsAreInternal(t *testing.T) {
	w := tableOf(t, "ONE_BROKER; consumer c t group=g; wait 1s").World
	require.Len(t, w.Topics(), 2)
	for topic, want := range map[int32]bool{-1: false, 0: false, 1: true, 2: false} {
		assert.Equal(t, want, fate.IsInternal(w, topic), topic)
	}
}

func TestAWalkerVisitsBothEndsOfARange(t *testing.T) {
	for _, beginning := range []string{"cluster; topic t segment.ms=1000", "TIERED"} {
		w := tableOf(t, beginning+"; producer p; produce p t records=(a=1, b=2); wait 2s; "+
			"produce p t records=(c=3, d=4); wait 2s; produce p t records=(e=5); wait 6m").World
		for bounds, want := range map[[2]int64]string{
			{0, 4}: "abcde", {1, 2}: "bc", {2, 2}: "c", {3, 9}: "de", {0, 0}: "a", {5, 9}: "",
		} {
			var keys string
			fate.NewWalker(w).Log(fate.Place{}, w.Clusters[0].LeaderReplica(0, 0).Log,
				bounds[0], bounds[1], func(r fate.Record) { keys += r.Key })
			assert.Equal(t, want, keys, "%s %v", beginning, bounds)
		}
	}
}

func TestOnlyALongReadingAsksWhetherToGoOn(t *testing.T) {
	no := func(api.Time) bool { return false }
	short, _ := play(t, "cluster; topic t")
	assert.NotNil(t, fate.Read(short, 1, short.Len(), no))
	long, _ := play(t, "cluster; topic t; producer p; produce p t count=800 every=10ms")
	assert.Nil(t, fate.Read(long, 1, long.Len(), no))
	assert.NotNil(t, fate.Read(long, 1, long.Len(), func(api.Time) bool { return true }))
}
