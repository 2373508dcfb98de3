package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/tests/support/fixedseed"
	"highwater/tests/support/tally"
)

// topicMoves are what may happen to topics that come and go in two clusters. Most of them are not
// possible at most times: then nothing happens.
var topicMoves = []string{
	"delete-topic orders", "delete-topic orders", "delete-topic orders on=2", "delete-topic paid",
	"topic orders replicas=3 partitions=2", "topic orders replicas=2", "topic paid replicas=3",
	"topic orders replicas=3 on=2", "send app orders count=3 size=20", "send app paid count=2",
	"send pay orders", "send pay paid", "txn pay begin", "txn pay commit async",
	"txn pay abort async", "consume reader orders group=billing", "commit reader",
	"consume copied orders group=billing on=2", "crash copied",
	"mirror a-to-b start topics=(orders)", "mirror a-to-b start", "mirror a-to-b stop",
	"mirror a-to-b recover", "reassign orders replicas=(b3, b1)", "elect orders next",
	"kill NODE", "stop NODE", "start NODE", "start NODE", "cut NODE ctl", "heal NODE ctl",
	"suspend NODE", "resume NODE", "wait 100ms", "wait 2s", "wait 70s", "wait until=quiet",
}

// TestTopicsComeAndGo plays random histories in which topics are deleted while somebody writes to
// them, reads them or copies them: every step holds every invariant.
func TestTopicsComeAndGo(t *testing.T) {
	deletions := tally.AtLeast(t, 80, "topics deleted")
	moves := tally.AtLeast(t, 1000, "moves accepted")
	rapid.Check(t, topicsProperty(deletions, moves))
}

func TestAFrozenBrokerMissesTheDeletionOfAMirroredTopic(t *testing.T) {
	fixedseed.Replay(t, "26501559603963", topicsProperty(&tally.Counter{}, &tally.Counter{}))
}

func topicsProperty(deletions, moves *tally.Counter) func(*rapid.T) {
	return func(t *rapid.T) {
		setup := []string{"cluster brokers=3 mirror.version=1",
			"cluster brokers=3 mirror.version=1", "topic orders replicas=3",
			"producer app delivery.timeout.ms=40000", "producer pay transactional.id=pay",
			"txn pay init", "mirror a-to-b create from=1 on=2"}
		w := &weather{t: t, run: sim.NewRun(), lines: setup}
		mustRun(t, w.run, setup...)
		// Uniform draws: rapid would favour the first moves, which delete the topic.
		draw := api.Rand(rapid.Uint64().Draw(t, "seed"))
		pick := func(from []string) string { return from[draw.Below(int64(len(from)))] }
		for range 50 {
			w.say(strings.Replace(pick(topicMoves), "NODE", pick(weatherNodes), 1))
		}
		require.Empty(t, check.All(w.run.W), w.story())
		deletions.Add(strings.Count(w.story(), "delete-topic"))
		moves.Add(len(w.lines) - len(setup))
	}
}

// begin gives a line to a world, and returns the first step that comes of it.
func begin(r *sim.Run, text string) (event.Step, error) {
	l, err := line.Parse(text)
	if err != nil {
		return event.Step{}, err
	}
	c, err := l.Command()
	if err != nil {
		return event.Step{}, err
	}
	return sim.Do(r, c)
}
