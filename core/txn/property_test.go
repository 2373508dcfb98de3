package txn

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/tests/support/tally"
)

// chance is a coordinator to which anything may happen: requests with right and wrong identities,
// records that are not written, leaders that refuse, failovers.
type chance struct {
	*desk
	given map[string]api.PIDEpoch // newest identity that was answered, by transactional id
}

var appendErrors = []errcode.Code{errcode.None, errcode.None, errcode.None, errcode.None,
	errcode.NotEnoughReplicas, errcode.RequestTimedOut, errcode.UnknownServerError}

var markerErrors = []errcode.Code{errcode.None, errcode.None, errcode.NotLeaderOrFollower,
	errcode.NotEnoughReplicas, errcode.KafkaStorageError}

func (c *chance) identity(t *rapid.T, id string) api.PIDEpoch {
	who := c.given[id]
	if rapid.IntRange(0, 9).Draw(t, "zombie") == 0 {
		who.Epoch--
	}
	return who
}

func (c *chance) step(t *rapid.T) {
	id := rapid.SampledFrom([]string{"t", "u"}).Draw(t, "id")
	version := int16(2 * rapid.IntRange(0, 1).Draw(t, "version"))
	who := c.identity(t, id)
	switch rapid.IntRange(0, 9).Draw(t, "action") {
	case 0:
		c.learn(id, c.ask(&api.InitProducerIDRequest{TransactionalID: id, ProducerID: -1,
			ProducerEpoch: -1, TransactionTimeoutMS: 3000}))
	case 1:
		c.learn(id, c.ask(&api.InitProducerIDRequest{TransactionalID: id, ProducerID: who.PID,
			ProducerEpoch: who.Epoch, TransactionTimeoutMS: 3000}))
	case 2, 3:
		c.ask(&api.AddPartitionsToTxnRequest{TransactionalID: id, ProducerID: who.PID,
			ProducerEpoch: who.Epoch, TransactionVersion: version,
			Partitions: []api.TP{{Partition: int32(rapid.IntRange(0, 1).Draw(t, "p"))}}})
	case 4, 5:
		c.learn(id, c.ask(&api.EndTxnRequest{TransactionalID: id, ProducerID: who.PID,
			ProducerEpoch: who.Epoch, Committed: rapid.Bool().Draw(t, "commit"),
			Version: 3 + version}))
	case 6:
		c.append(t)
	case 7:
		if len(c.markers) > 0 {
			m := c.markers[0]
			c.markers = c.markers[1:]
			c.answered(m, rapid.SampledFrom(markerErrors).Draw(t, "marker"))
		}
	case 8:
		c.now += api.Time(rapid.IntRange(0, 5000).Draw(t, "ms")) * millisecond
		c.take(c.c.RunOnce(c.now))
	case 9:
		if rapid.IntRange(0, 3).Draw(t, "failover") == 0 {
			c.elect()
		}
	}
	c.check(t)
}

// append tells the outcome of the oldest record that is out.
func (c *chance) append(t *rapid.T) {
	if len(c.appends) == 0 {
		return
	}
	a := c.appends[0]
	c.appends = c.appends[1:]
	code := rapid.SampledFrom(appendErrors).Draw(t, "append")
	if code == errcode.UnknownServerError && a.Entry.State >= CompleteCommit {
		code = errcode.NotEnoughReplicas // Kafka's coordinator would be stuck until a failover
	}
	if code == errcode.None && a.Epoch == c.epoch {
		c.log = append(c.log, Logged{a.Key, a.Value})
	}
	c.take(c.c.OnAppended(c.now, a.ID, code))
	for _, id := range []string{"t", "u"} {
		if m := c.c.Txn(id); m != nil && m.Pending == NoState && m.Epoch >= 0 {
			c.given[id] = api.PIDEpoch{PID: m.ProducerID, Epoch: m.Epoch}
		}
	}
}

func (c *chance) learn(id string, a Answer) {
	if a.Code == errcode.None && a.ProducerID.Valid() && a.Reply != 0 {
		c.given[id] = a.ProducerID
	}
}

func (c *chance) elect() {
	c.epoch++
	c.c.Elect(0, c.epoch)
	c.take(c.c.Load(c.now, 0, c.log))
}

// check: what is not pending is what the log says, so nothing that was answered can be lost; and
// transactions whose markers are out are in a Prepare state.
func (c *chance) check(t *rapid.T) {
	shadow := New(c.now, c.c.Config, c.c.Topics)
	shadow.Leaders = c.c.Leaders
	shadow.Elect(0, 0)
	shadow.Load(c.now, 0, c.log)
	for i := range c.c.Shards[0].Txns {
		m := &c.c.Shards[0].Txns[i]
		logged := shadow.Txn(m.ID)
		if logged == nil {
			require.Equal(t, int16(-1), m.Epoch, "an epoch that the log does not know")
			continue
		}
		require.Equal(t, logged.State, m.State)
		require.Equal(t, logged.ProducerID, m.ProducerID)
		require.Equal(t, logged.Partitions, m.Partitions)
		require.LessOrEqual(t, logged.Epoch, m.Epoch)
	}
	for _, end := range c.c.Ends {
		require.True(t, c.c.Txn(end.ID).State.Preparing(), end.ID)
	}
}

// settle lets everything succeed until nothing is under way.
func (c *chance) settle(t *rapid.T) {
	for range 1000 {
		switch {
		case len(c.appends) > 0:
			a := c.appends[0]
			c.appends = c.appends[1:]
			if a.Epoch == c.epoch {
				c.log = append(c.log, Logged{a.Key, a.Value})
			}
			c.take(c.c.OnAppended(c.now, a.ID, errcode.None))
		case len(c.markers) > 0:
			m := c.markers[0]
			c.markers = c.markers[1:]
			c.answered(m, errcode.None)
		case len(c.c.Ends) > 0 || len(c.c.Appends) > 0:
			c.now = max(c.now, c.c.Wake(c.now))
			c.take(c.c.RunOnce(c.now))
		default:
			return
		}
	}
	t.Fatal("it does not come to rest")
}

func TestWhatWasAnsweredIsInTheLog(t *testing.T) {
	ids := tally.AtLeast(t, 40, "transactional ids")
	rapid.Check(t, func(rt *rapid.T) {
		c := &chance{desk: newDesk(t, "p"), given: map[string]api.PIDEpoch{}}
		c.holdLog, c.holdMarkers = true, true
		for range rapid.IntRange(1, 80).Draw(rt, "steps") {
			c.step(rt)
		}
		c.settle(rt)
		ids.Add(len(c.c.Shards[0].Txns))
		for i := range c.c.Shards[0].Txns {
			m := &c.c.Shards[0].Txns[i]
			require.Equal(rt, NoState, m.Pending, m.ID)
			require.False(rt, m.State.Preparing(), "%s hangs", m.ID)
		}
		c.check(rt)
	})
}

func TestClonesGoTheirOwnWay(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		c := &chance{desk: newDesk(t, "p"), given: map[string]api.PIDEpoch{}}
		c.holdLog, c.holdMarkers = true, true
		for range rapid.IntRange(1, 40).Draw(rt, "steps") {
			c.step(rt)
		}
		before, copied := c.c.Clone(), c.c.Clone()
		for range 10 {
			c.step(rt)
		}
		require.Equal(rt, before, copied)
	})
}
