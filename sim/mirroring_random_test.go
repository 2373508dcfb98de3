package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/tests/support/tally"
)

// weather is two clusters that copy a topic from each other in turn, in a random history.
type weather struct {
	t     require.TestingT
	run   *sim.Run
	lines []string

	comparedStates, comparedLogs int
}

// say gives a line to the world. One that is not possible at the moment does nothing.
func (w *weather) say(text string) {
	if text == "" {
		return
	}
	l, err := line.Parse(text)
	require.NoError(w.t, err, text)
	c, err := l.Command()
	require.NoError(w.t, err, text)
	made, err := sim.Do(w.run, c)
	if err != nil {
		return
	}
	w.lines = append(w.lines, text)
	transitions, story := 0, w.story()
	for more := true; more; made, more = sim.Next(w.run) {
		require.Empty(w.t, made.Broken, story)
		for _, e := range made.Events {
			if e.Kind == event.MirrorState {
				transitions++
			}
		}
		require.Less(w.t, transitions, 500, "livelock%s", story)
	}
}

// mirrorMoves are what may happen. Most of them are not possible at most times. The first one is
// what a history that fails is made simpler with.
var mirrorMoves = []string{
	"",
	"send app orders count=3 key=k%d size=20", "send app orders key=x size=20",
	"send late orders count=2 size=20", "txn bank begin", "send bank orders size=20",
	"txn bank commit async", "txn bank abort async", "commit reader", "consume reader orders",
	"wait 1ms", "wait 100ms", "wait 1s", "wait 15s", "wait 40s", "wait 2m",
	"elect orders next on=N", "elect orders next count=9 on=N", "elect orders unclean on=N",
	"mirror a-to-b pause", "mirror a-to-b resume", "mirror a-to-b stop", "mirror a-to-b recover",
	"mirror a-to-b start topics=(orders)", "mirror b-to-a start topics=(orders)",
	"mirror b-to-a stop", "mirror b-to-a recover",
	"kill NODE", "kill NODE losing=1", "stop NODE", "start NODE", "start NODE", "suspend NODE",
	"resume NODE", "resume NODE", "cut NODE NODE", "heal NODE NODE", "heal NODE NODE",
	"cut NODE ctl", "cut NODE 2ctl", "isr NODE out orders", "isr NODE in orders",
	"reassign orders replicas=(b2, b3)", "reassign orders replicas=(b3, b1, b2)",
	"reassign orders replicas=(2b3, 2b1) on=2", "reassign orders replicas=(2b1, 2b2, 2b3) on=2",
	"delete-records orders before=-1 on=N", "mirror a-to-b delete", "mirror b-to-a delete",
	"mirror a-to-b create from=1 on=2", "mirror b-to-a create from=2 on=1",
	"mirrormaker maker from=1 on=2 topics=(orders)", "crash maker", "close maker", "restart maker",
	"alter orders partitions=2 on=N", "alter orders retention.ms=90000000 on=N",
}

// weatherNodes are the brokers and controllers that faults strike.
var weatherNodes = []string{"b1", "b2", "b3", "2b1", "2b2", "2b3"}

func mirrorMove(t *rapid.T) string {
	move := rapid.SampledFrom(mirrorMoves).Draw(t, "move")
	for strings.Contains(move, "NODE") {
		move = strings.Replace(move, "NODE", rapid.SampledFrom(weatherNodes).Draw(t, "node"), 1)
	}
	if on, ok := strings.CutSuffix(move, "=N"); ok {
		return on + "=" + rapid.SampledFrom([]string{"1", "2"}).Draw(t, "cluster")
	}
	return move
}

// TestMirrorsInBadWeather plays random histories with faults in both clusters and on the line
// between them: every step holds every invariant. When all is well again, the copies come to what
// was asked of them, and have what their sources have.
func TestMirrorsInBadWeather(t *testing.T) {
	states := tally.AtLeast(t, 50, "final states compared")
	logs := tally.AtLeast(t, 25, "mirrored logs compared")
	oldSources := tally.AtLeast(t, 20, "histories with a 2.6 source")
	rapid.Check(t, func(t *rapid.T) {
		first := rapid.SampledFrom([]string{"mirror.version=1", "version=2.6"}).Draw(t, "first")
		w := newWeather(t, first, rapid.Bool().Draw(t, "unclean"))
		oldSources.If(first == "version=2.6")
		for _, move := range rapid.SliceOfN(rapid.Custom(mirrorMove), 20, 40).Draw(t, "moves") {
			w.say(move)
		}
		w.clears()
		states.Add(w.comparedStates)
		logs.Add(w.comparedLogs)
	})
}

// newWeather starts a mirror and waits until it has copied the first records.
func newWeather(t require.TestingT, source string, unclean bool) *weather {
	follow := fmt.Sprintf("alter orders mirror.unclean.leader.election.enable=%t", unclean)
	w := &weather{t: t, run: sim.NewRun(), lines: []string{"cluster brokers=3 " + source,
		"cluster brokers=3 mirror.version=1", "topic orders replicas=3 min.insync.replicas=2",
		"producer app batch.size=1", "producer late on=2", "producer bank transactional.id=bank",
		"txn bank init", "send app orders count=9 key=k%d size=20",
		"consume reader orders group=readers", "mirror a-to-b create from=1 on=2",
		"mirror a-to-b start topics=(orders)", follow + " min.insync.replicas=2 on=2", "wait 1s"}}
	if source == "mirror.version=1" {
		w.lines = append(w.lines, "mirror b-to-a create from=2 on=1", follow)
	}
	mustRun(t, w.run, w.lines...)
	require.EqualValues(t, 9, w.run.W.Clusters[1].LeaderReplica(0, 0).Log.EndOffset, w.story())
	return w
}

// clears ends all faults, and looks at what has become of the copies.
func (w *weather) clears() {
	for i, x := range weatherNodes {
		w.say("start " + x)
		w.say("resume " + x)
		w.say("heal " + x + " ctl")
		w.say("heal " + x + " 2ctl")
		for _, y := range weatherNodes[i+1:] {
			w.say("heal " + x + " " + y)
		}
	}
	w.say("wait 1m")
	for _, x := range weatherNodes {
		w.say("isr " + x + " in orders")
	}
	w.say("elect orders unclean on=1")
	w.say("elect orders unclean on=2")
	w.say("mirror a-to-b recover")
	w.say("mirror b-to-a recover")
	w.say("wait 15m")
	require.Empty(w.t, check.All(w.run.W), w.story())
	for i := range w.run.W.Clusters {
		in := &w.run.W.Clusters[i]
		topic := in.Image().TopicIndex("orders")
		if topic < 0 || in.Image().Topics[topic].Mirror == "" {
			continue
		}
		for p := range in.Image().Topics[topic].Parts {
			w.arrived(in, topic, int32(p))
		}
	}
}

// arrived holds a copy to what was asked of it.
func (w *weather) arrived(in *world.Cluster, topic, part int32) {
	e, t := in.Copy(topic, part), &in.Image().Topics[topic]
	source := &w.run.W.Clusters[in.Image().Mirror(t.Mirror).Source]
	if e.Attempt == mirror.Final || e.Why == why.MirrorLoop ||
		source.Partition(topic, part) == nil {
		return // an operator has to decide
	}
	if t.Desired == mirror.Held && e.State == mirror.Unknown {
		return // it is new, and rests until the topic is resumed
	}
	require.Equal(w.t, t.Desired.String(), e.State.String(), "%s-%d of %s\n%s", t.Name, part,
		in.Controller.ID, w.story())
	w.comparedStates++
	if e.State == mirror.Mirroring {
		w.comparedLogs++
		want, got := source.LeaderReplica(topic, part), in.LeaderReplica(topic, part)
		require.Equal(w.t, want.Log.HW, got.Log.HW, w.story())
		require.Equal(w.t, want.Log.EndOffset, got.Log.EndOffset, w.story())
	}
}

// story is the history as lines that can be played again.
func (w *weather) story() string { return "\n" + strings.Join(w.lines, "\n") }
