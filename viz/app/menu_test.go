package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// choose opens an object's menu and picks the entries with the given IDs, one after another.
func choose(t *testing.T, s *Session, object string, ids ...string) {
	t.Helper()
	do(t, s, "menu "+object)
	for _, id := range ids {
		items := s.menuStatus().Items
		i := slices.IndexFunc(items, func(item MenuItem) bool { return item.ID == id })
		require.GreaterOrEqual(t, i, 0, "no %s in %v", id, items)
		require.Empty(t, items[i].Reason, id)
		do(t, s, items[i].Line)
	}
}

// healthyReplicas opens a lesson's task, where broker 2 leads and both followers are in sync.
const healthyReplicas = "link #lesson=leader-change&at=free"

func TestKillingTheLeaderPlaysOnToTheElection(t *testing.T) {
	s := open(t, Options{})
	do(t, s, healthyReplicas)
	click(s, hitOf(t, s, "select b2"))
	click(s, hitOf(t, s, "do kill b2"))
	assert.Nil(t, s.Status().Menu)
	settle(t, s)
	assert.Contains(t, s.caption(), "Broker 2 crashed.")
	assert.Contains(t, s.caption(), "Broker 3 became the leader of `purchases-0`")
	assert.Equal(t, []string{"kill b2"}, s.Status().Fork.Lines)

	shared := reopenLink(t, s)
	assert.Equal(t, s.caption(), shared.caption())
	do(t, shared, "undo")
	assert.Nil(t, shared.Status().Fork, "one Undo takes back the action and its consequence")
}

func TestMenuClosesOnEscapeEmptyStageAndSecondClick(t *testing.T) {
	s := open(t, Options{Chrome: Canvas})
	do(t, s, healthyReplicas)
	broker := hitOf(t, s, "select b1")
	for name, dismiss := range map[string]func(){
		"escape":       func() { s.Key("Escape") },
		"empty stage":  func() { click(s, draw.P(1, 1)) },
		"second click": func() { click(s, broker) },
	} {
		click(s, broker)
		require.NotNil(t, s.Status().Menu, name)
		dismiss()
		require.Nil(t, s.Status().Menu, name)
	}
}

func TestOpenMenuHoldsTimeAndKeepsThePreviousAction(t *testing.T) {
	s := open(t, Options{})
	do(t, s, healthyReplicas)
	choose(t, s, "b1", "kill")
	do(t, s, "menu b2")
	beat := s.playhead.Beat
	s.Tick(1e8)
	assert.Equal(t, beat, s.playhead.Beat)
	choose(t, s, "b2", "kill")
	assert.Equal(t, []string{"kill b1", "kill b2"}, s.Status().Fork.Lines)
}

func TestChangingOneProducerConfigKeepsTheOthers(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, "lesson deleted-comes-back", "seek stop=free")
	choose(t, s, "shop", "client-settings")
	do(t, s, "tune acks=(1)")
	config := s.playhead.World().Producer("shop").Client.Config
	assert.EqualValues(t, 1, config.Acks)
	assert.Zero(t, config.LingerMS)
	assert.False(t, config.EnableIdempotence)
	do(t, s, "tune enable.idempotence=(true)")
	assert.EqualValues(t, -1, s.playhead.World().Producer("shop").Client.Config.Acks)
}

func TestFailoverByMenus(t *testing.T) {
	s := atTheEnd(t, "replicas", `cluster brokers=3
topic orders replicas=3
producer shop
produce shop orders records=(alice=paid)`, "")
	choose(t, s, "b3", "make-leader")
	assert.Contains(t, s.caption(), "Broker 3 became the leader")
	choose(t, s, "cluster:1", "add", "add-mirror")
	choose(t, s, "cluster:1", "cut-1-2")
	choose(t, s, "shop", "send")
	choose(t, s, "cluster:1", "outage-begin")
	choose(t, s, "cluster:2", "mirror-stop")
	assert.Contains(t, s.captionOf(s.run(), s.playhead.Beat), "STOPPED")
	choose(t, s, "shop", "move-2")
	choose(t, s, "shop", "send")
	assert.Contains(t, s.captionOf(s.run(), s.playhead.Beat), "got an acknowledgement")
}

func TestFailedButtonSaysWhy(t *testing.T) {
	s := open(t, Options{Motion: "none"})
	do(t, s, healthyReplicas, "do stop b2")
	require.Error(t, s.Do("do stop b2"))
	assert.Equal(t, s.Status().Console.Error, s.Status().Caption)
	for _, bad := range []string{"b9", "cluster:0", "topic:orders@7",
		"link:b1/b1", "b1 x/y", "group:"} {
		assert.Error(t, s.Do("menu "+bad), bad)
	}
}

func TestBackgroundTrafficDoesNotFailSilently(t *testing.T) {
	s := operate(t, "variant challenge-lso; menu bank traffic")
	for _, item := range s.menuStatus().Items {
		assert.True(t, item.Current || strings.Contains(item.Reason, "transactions"), item.ID)
	}
	perform(t, s, "menu; restart shop max.request.size=10; wait 5s")
	assert.Contains(t, s.caption(), "RecordTooLargeException")
}

func TestChangingTheRateKeepsKeysAndPartition(t *testing.T) {
	s := operate(t, "traffic shop orders keys=0 partition=2")
	choose(t, s, "shop", "traffic", "5s")
	got := s.playhead.World().Traffic[0]
	assert.Equal(t, []int64{5000, 0, 2}, []int64{got.Every.MS(), got.Keys, int64(got.Partition)})
}

func TestRejectedPartitionIsNotAnnounced(t *testing.T) {
	s := operate(t, "variant mirroring")
	choose(t, s, "topic:orders@2", "add-partition")
	assert.Equal(t, "Adding partitions to `orders` in cluster B was rejected: `READ_ONLY_TOPIC`. "+
		"A mirror topic is read-only until mirroring is stopped (KIP-1279).", s.caption())
}

func TestARecordsMenuNamesItsContents(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Start: "deleted-comes-back"})
	do(t, s, "seek stop=free", "menu b1/accounts-0/1")
	assert.Equal(t, "offset 1 · bob = 250", s.Status().Menu.Title)
}
