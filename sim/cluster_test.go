package sim_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/tests/support/tally"
)

// cluster is a network with more brokers, whose steps are looked at one by one.
type cluster struct {
	network
	brokers int
}

// short are sessions and lags that a history of a second sees the end of. A walk in which nothing
// is under way goes from one background task to the next, for days: so nothing is due to be
// forgotten.
const short = " broker.session.timeout.ms=100 broker.heartbeat.interval.ms=20" +
	" replica.lag.time.max.ms=400 replica.fetch.wait.max.ms=100" +
	" log.retention.ms=-1 producer.id.expiration.ms=315360000000"

func newCluster(t require.TestingT, brokers int, topic string) *cluster {
	c := &cluster{network: network{run: sim.NewRun()}, brokers: brokers}
	for _, text := range []string{
		fmt.Sprintf("cluster brokers=%d latency=1ms%s", brokers, short),
		"topic t replicas=3 min.insync.replicas=2" + topic,
		"producer p acks=all linger.ms=0 delivery.timeout.ms=86400000 request.timeout.ms=2000"} {
		c.setUp(t, text)
	}
	c.send(t, 1)
	c.play(t, "wait 1s")
	return c
}

// play gives a line to the world and holds every step to the invariants. It tells whether the line
// was possible.
func (c *cluster) play(t require.TestingT, text string) bool {
	l, err := line.Parse(text)
	require.NoError(t, err)
	command, err := l.Command()
	require.NoError(t, err)
	c.lines = append(c.lines, text)
	made, err := sim.Do(c.run, command)
	if err != nil {
		c.lines = c.lines[:len(c.lines)-1]
		return false
	}
	for more := true; more; made, more = sim.Next(c.run) {
		require.Empty(t, made.Broken, "%v%s", c.run.W.Lines(made.Events), c.story())
		for i := range made.Events {
			require.False(
				t,
				made.Events[i].Kind == event.Waited && made.Events[i].Why != 0,
				c.story(),
			)
		}
	}
	require.Empty(t, check.All(c.run.W), c.story())
	return true
}

func (c *cluster) send(t require.TestingT, count int) {
	c.play(t, fmt.Sprintf("send p t value=%%d first=%d count=%d", c.sent, count))
	c.sent += count
}

// someone draws a broker.
func (c *cluster) someone(draw drawing) string {
	return fmt.Sprintf("b%d", 1+draw("broker", c.brokers-1))
}

// drawing draws a number from 0 to most.
type drawing func(name string, most int) int

// pair draws two nodes, of which the second may be the controller.
func (c *cluster) pair(draw drawing) (x, y string) {
	x = c.someone(draw)
	if y = c.someone(draw); y == x {
		y = "ctl"
	}
	return x, y
}

// fault draws one thing that can happen to a cluster.
func (c *cluster) fault(draw drawing) string {
	x, y := c.pair(draw)
	if draw("back", 1) == 1 {
		x, y = y, x
	}
	b := c.someone(draw)
	switch draw("what", 10) {
	case 0:
		return "kill " + b
	case 1:
		return "stop " + b
	case 2, 3:
		return "start " + b
	case 4:
		return "suspend " + b
	case 5:
		return "resume " + b
	case 6:
		return fmt.Sprintf("cut %s %s", x, y)
	case 7:
		return fmt.Sprintf("heal %s %s", x, y)
	case 8:
		return fmt.Sprintf("drop %s>%s", x, y)
	case 9:
		return fmt.Sprintf("delay %s>%s by=%dms", x, y, 1+draw("delay", 900))
	default:
		return fmt.Sprintf("isr %s %s t", b, []string{"in", "out", "slow"}[draw("isr", 2)])
	}
}

// turn sends, or lets something happen, or lets a moment pass.
func (c *cluster) turn(t require.TestingT, draw drawing) {
	switch draw("turn", 4) {
	case 0:
		c.send(t, 1+draw("records", 2))
	case 1, 2:
		c.play(t, c.fault(draw))
	default:
		c.play(t, fmt.Sprintf("wait %dus", 1+draw("wait", 900)*[]int{1, 10, 1000}[draw("unit", 2)]))
	}
}

// heal ends all faults and waits until everything has come to rest.
func (c *cluster) heal(t require.TestingT) {
	c.mend(t)
	c.send(t, 1) // so that the followers hear of the leader's epoch
	c.play(t, "wait 1s")
}

// mend ends all faults.
func (c *cluster) mend(t require.TestingT) {
	for i := range c.brokers {
		a := fmt.Sprintf("b%d", i+1)
		c.play(t, "heal "+a+" ctl")
		for j := range i {
			c.play(t, fmt.Sprintf("heal %s b%d", a, j+1))
		}
		c.play(t, "heal p "+a)
	}
	c.play(t, "wait 1s")
	for i := range c.brokers {
		c.play(t, fmt.Sprintf("resume b%d", i+1))
		c.play(t, fmt.Sprintf("start b%d", i+1))
	}
	c.play(t, "wait 40s")
	for i := range c.brokers {
		c.play(t, fmt.Sprintf("isr b%d in t", i+1))
	}
	c.play(t, "wait 60s")
}

// whole holds a cluster that has come to rest to what it promises: one leader, a full ISR, equal
// replicas whose end is the high watermark, and nothing left of connections that are closed.
func (c *cluster) whole(t require.TestingT) {
	w := c.run.W
	p := w.Partition(0, 0)
	require.NotZero(t, p.Leader, c.story())
	require.Len(t, p.ISR, 3, c.story())
	require.Empty(t, p.ELR, c.story())
	leader := w.LeaderReplica(0, 0)
	leads := 0
	for _, b := range w.Brokers() {
		r := b.Replica(0, 0)
		if r == nil {
			continue
		}
		if r.Role == broker.Leader {
			leads++
			require.Equal(t, p.Leader, b.ID, c.story())
			require.Len(t, r.ISR, 3, c.story())
		}
		require.Equal(t, leader.Log.EndOffset, r.Log.EndOffset, "%s%s", b.ID, c.story())
		require.Equal(t, leader.Log.EndOffset, r.Log.HW, "%s%s", b.ID, c.story())
		require.Equal(t, leader.Log.Epochs.Entries, r.Log.Epochs.Entries, "%s%s", b.ID, c.story())
		require.Equal(t, c.numbers(t, leader), c.numbers(t, r), "%s%s", b.ID, c.story())
	}
	require.Equal(t, 1, leads, c.story())
	for _, x := range w.Net.Conns {
		require.False(t, x.Gone, "%s > %s %s%s", x.Client, x.Node, x.Channel, c.story())
	}
}

// numbers are the numbers of the records in a replica, in order.
func (c *cluster) numbers(t require.TestingT, r *broker.Replica) []int {
	var out []int
	for i := range r.Log.Segments {
		for _, b := range r.Log.Segments[i].Batches {
			recs, err := b.Records()
			require.NoError(t, err)
			for _, x := range recs {
				n, err := strconv.Atoi(string(x.Value))
				require.NoError(t, err)
				out = append(out, n)
			}
		}
	}
	return out
}

// kept holds the log to what the client was told: everything that is acknowledged is there. A
// broker that has restarted remembers one batch of each producer, not five (see
// beyond-idempotence): only without a restart each record is there once and in order.
func (c *cluster) kept(t require.TestingT) {
	p := c.run.W.Producer("p")
	require.Equal(t, int64(c.sent), p.Acked+p.Failed, c.story())
	got := c.numbers(t, c.run.W.LeaderReplica(0, 0))
	once := slices.Compact(slices.Sorted(slices.Values(got)))
	require.GreaterOrEqual(t, int64(len(once)), p.Acked, "%v%s", got, c.story())
	restarted := func(text string) bool { return strings.HasPrefix(text, "start ") }
	if !slices.ContainsFunc(c.lines, restarted) {
		require.Equal(t, once, got, c.story())
	}
}

// TestReplicationKeepsWhatItHasAcknowledged: whatever happens to brokers, links and messages, no
// invariant is broken, everything that was acknowledged is there in the end, and the replicas are
// equal.
func TestReplicationKeepsWhatItHasAcknowledged(t *testing.T) {
	failovers := tally.AtLeast(t, 10, "histories with a failover")
	records := tally.AtLeast(t, 300, "records compared")
	rapid.Check(t, func(t *rapid.T) {
		c := newCluster(t, rapid.IntRange(3, 4).Draw(t, "brokers"), "")
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range rapid.IntRange(1, 30).Draw(t, "turns") {
			c.turn(t, draw)
		}
		c.heal(t)
		c.whole(t)
		failovers.If(c.run.W.Partition(0, 0).LeaderEpoch > 0)
		records.Add(len(c.written(t)))
		c.kept(t)
	})
}

// TestUncleanElectionsEndEqual: where any replica may lead, records may be lost, and yet no other
// invariant is broken and the replicas are equal in the end.
func TestUncleanElectionsEndEqual(t *testing.T) {
	failovers := tally.AtLeast(t, 10, "histories with a failover")
	records := tally.AtLeast(t, 300, "records compared")
	rapid.Check(t, func(t *rapid.T) {
		c := newCluster(t, 3, " unclean.leader.election.enable=true")
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range rapid.IntRange(1, 30).Draw(t, "turns") {
			c.turn(t, draw)
		}
		c.heal(t)
		c.whole(t)
		failovers.If(c.run.W.Partition(0, 0).LeaderEpoch > 0)
		records.Add(len(c.written(t)))
	})
}

// walk lets things happen in any order in which they may, until nothing is left, and holds every
// one to the invariants.
func (c *cluster) walk(t require.TestingT, draw drawing, steps int) {
	for i := range steps {
		choices := sim.Enabled(c.run.W)
		if len(choices) == 0 {
			return
		}
		chosen := choices[draw("choice", len(choices)-1)]
		before := c.run.W.Now
		events := sim.Fire(c.run.W, chosen)
		require.GreaterOrEqual(t, c.run.W.Now, before, "the clock never goes back")
		broken := append(check.After(c.run.W, events), c.run.History.Step(c.run.W, events, nil)...)
		require.Empty(t, broken, "choice %d %+v: %v%s", i, chosen, c.run.W.Lines(events), c.story())
	}
}

// TestAnyOrderKeepsWhatIsAcknowledged: messages and nodes may take their time, and nothing is lost,
// written twice or moved.
func TestAnyOrderKeepsWhatIsAcknowledged(t *testing.T) {
	records := tally.AtLeast(t, 300, "records compared")
	rapid.Check(t, func(t *rapid.T) {
		c := newCluster(t, 3, "")
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range rapid.IntRange(1, 3).Draw(t, "rounds") {
			c.send(t, 1+draw("records", 3))
			c.walk(t, draw, rapid.IntRange(1, 120).Draw(t, "steps"))
		}
		c.play(t, "wait 60s")
		c.send(t, 1)
		c.play(t, "wait 1s")
		c.whole(t)
		records.Add(len(c.written(t)))
		c.kept(t)
	})
}

// TestALineAtAnyMomentDisturbsNobody: whatever heartbeats, fetches and answers are under way when
// somebody asks for something, the brokers keep their sessions and the followers their places.
func TestALineAtAnyMomentDisturbsNobody(t *testing.T) {
	for at := 1; at < 130_000; at += 500 {
		c := newCluster(t, 3, "")
		c.play(t, fmt.Sprintf("wait %dus", at))
		c.play(t, "offsets t")
		steps := c.run.Steps
		c.play(t, "wait 10s")
		require.Equal(t, steps+1, c.run.Steps, "only the wait: %s", c.story())
	}
}

func TestACommandPastItsLimitIsAnErrorAndEndsTheRun(t *testing.T) {
	start := liveCluster(t)
	endure(t, start, "producer q", "traffic p t every=10ms")
	defer sim.SetFallsMax(sim.SetFallsMax(1000))
	for _, text := range []string{"wait 1m", "wait 1h until=quiet", "jump 1h thin=1s",
		"produce q t count=2 every=1h"} {
		r := start.Clone()
		_, err := begin(r, text)
		for more := err == nil; more; {
			_, more = sim.Next(r)
		}
		require.ErrorContains(t, r.Err, "jump", text)
		_, err = begin(r, "wait 1ms")
		require.Equal(t, r.Err, err, text)
	}
}

// beginWait begins a wait until a moment without giving a command, which would play again what goes
// to and fro.
func beginWait(r *sim.Run, until api.Time) {
	r.Wait = sim.Wait{Kind: world.WaitTime, From: r.W.Now, Until: until}
}
