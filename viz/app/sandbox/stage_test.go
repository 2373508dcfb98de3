package sandbox

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/app/player"
)

func stageOf(r *player.Run) *Stage { return new(Stages).Of(r) }

func TestTheStageHasThePartsThatItsPartitionNeeds(t *testing.T) {
	const topic, plain = "cluster brokers=5; topic orders", "watermarks acks"
	const threeClients = topic + "; producer a; consumer b orders group=g; consume c orders"
	for _, row := range []struct{ rule, history, want string }{
		{rule: "A plain topic shows replication.", history: topic, want: plain},
		{rule: "Four replicas fit.", history: topic + " replicas=4", want: plain},
		{rule: "Five need the grid.", history: topic + " replicas=5", want: "grid"},
		{rule: "Three clients fit.", history: threeClients, want: plain},
		{rule: "Four need the grid.", history: threeClients + "; producer d", want: "grid"},
		{rule: "Two partitions fit.", history: topic + " partitions=2 replicas=3", want: plain},
		{rule: "Three need the grid.", history: topic + " partitions=3", want: "grid"},
		{rule: "So do two topics that need different parts.", want: "grid",
			history: topic + "; topic users cleanup.policy=compact"},
		{rule: "So do two clusters.", history: topic + "; cluster brokers=1", want: "grid"},
		{rule: "So does a cluster without a topic.", history: "cluster brokers=1", want: "grid"},
		{rule: "A compacted log shows its cleaner and its segments.",
			history: topic + " replicas=1 cleanup.policy=compact", want: "cleaner segments"},
		{rule: "Replicas take the room of the segments.",
			history: topic + " replicas=2 cleanup.policy=compact", want: "cleaner"},
		{rule: "Segments that roll sooner than by default are shown.",
			history: topic + " segment.ms=604799999", want: "segments"},
		{rule: "So are smaller ones.", history: topic + " segment.bytes=1073741823",
			want: "segments"},
		{rule: "So are those with a shorter retention.", history: topic + " retention.ms=604799999",
			want: "segments"},
		{rule: "Endless retention is not shorter.", history: topic + " retention.ms=-1",
			want: plain},
		{rule: "A transactional producer brings its transactions.",
			history: topic + "; producer a transactional.id=a", want: "transactions"},
	} {
		r := running(t, row.history)
		stage, got := stageOf(r), "grid"
		if stage.Holds(r.World(r.Timeline.Len())) {
			got = strings.TrimPrefix(strings.Join(stage.Parts, " "), "followers timers ")
		}
		assert.Equal(t, row.want, got, row.rule)
		assert.False(t, stage.Holds(r.World(1)), "the first world has no topic")
	}
}

func TestTheStageChangesOnlyWithItsCast(t *testing.T) {
	var stages Stages
	r := running(t, twoBrokers)
	stage := stages.Of(r)
	for _, row := range []struct {
		buttons string
		changes bool
	}{
		{buttons: "kill b2; clock 1s"},
		{buttons: "producer app; clock 1s; clock 1s", changes: true},
		{buttons: "clock 1s"},
		{buttons: "slow b1 by=5s"},
		{buttons: "traffic shop orders", changes: true},
		{buttons: "alter orders retention.ms=60000", changes: true},
		{buttons: "send shop orders records=(bob)", changes: true},
	} {
		r = pressed(t, r, row.buttons)
		next := stages.Of(r)
		assert.Equal(t, row.changes, next != stage, row.buttons)
		stage = next
	}
}

func TestTheLayoutIsTheLastWorldThatACommandHasAddedTo(t *testing.T) {
	r := running(t, twoBrokers+"; kill b2")
	end := r.Timeline.Len()
	assert.Equal(t, end, stageOf(pressed(t, r, "kill b1; clock 1s")).Layout.Step)
	assert.Equal(t, end+1, stageOf(pressed(t, r, "producer app; clock 1s; clock 1s")).Layout.Step)
	assert.Equal(t, end+1, stageOf(pressed(t, r, "producer app; clock 1s; kill b1")).Layout.Step)
}

func TestTheKeyToDeleteIsTheLastDeletedOrTheQuietest(t *testing.T) {
	const write = "; produce shop orders records="
	const busy = write + "(old=1); produce shop orders key=new every=10ms count="
	for _, row := range []struct{ rule, history, want string }{
		{rule: "An empty log has none.", history: compacted},
		{rule: "Nor has a log that is not compacted.", history: oneBroker + write + "(a=1)"},
		{rule: "Nor has a partition whose files are gone.",
			history: compacted + write + "(a=1); stop b1; wipe b1 orders"},
		{rule: "The key whose latest record is the oldest is chosen.",
			history: compacted + write + "(a=1, b=1, c=1)" + write + "(a=2)", want: "b"},
		{rule: "Older segments count.", want: "a",
			history: compacted + write + "(a=1); jump 8d" + write + "(b=1)"},
		{rule: "A key that is no word is passed over.", history: compacted + write + "(a.a=1, b=1)",
			want: "b"},
		{rule: "So is a key that has a generated tombstone.", want: "b",
			history: compacted + "; produce shop orders key=a tombstone" + write + "(b=1)"},
		{rule: "The latest 256 batches are read.", history: compacted + busy + "255", want: "old"},
		{rule: "No more are.", history: compacted + busy + "256", want: "new"},
		{rule: "The key that a command has deleted last stays, in any topic.", want: "c",
			history: oneBroker + write + "(b)" + write + "(a=1, c)" + write + "(d.d); clock 1s"},
		{rule: "It goes before the quietest.", history: compacted + write + "(a=1, b)", want: "b"},
	} {
		assert.Equal(t, row.want, stageOf(running(t, row.history)).Key, row.rule)
	}
}

func TestAWordHasUpToSixteenLettersDigitsAndDashes(t *testing.T) {
	for _, key := range []string{"azAZ09-_", "sixteen-letters-"} {
		assert.True(t, isWord(key), key)
	}
	for _, key := range []string{"", "seventeen-letters", "`", "{", "@", "[", "/", ":", "a b"} {
		assert.False(t, isWord(key), key)
	}
}

// buttonsOf lists the commands of the buttons whose objects have a name with some beginning.
func buttonsOf(r *player.Run, object string, all bool) string {
	var lines []string
	for _, move := range stageOf(r).Buttons(r.World(r.Timeline.Len()), sayKey, all) {
		if strings.HasPrefix(move.Object, object) {
			lines = append(lines, strings.TrimPrefix(move.Line, "do "))
		}
	}
	return strings.Join(lines, "; ")
}

func TestAnObjectOffersTheButtonsThatCanChangeIt(t *testing.T) {
	const send, lose = "send shop orders customers=(bob)", "drop-response shop"
	const topic = "cluster brokers=1; topic orders; "
	const bank = topic + "producer shop transactional.id=a"
	const member = topic + "consumer app orders group=g"
	for _, row := range []struct {
		rule, history, object, want string
		all                         bool
	}{
		{rule: "A follower can be slowed, and a leader cannot.", history: twoBrokers, object: "b",
			want: "kill b1; slow b2 by=5s; kill b2"},
		{rule: "A slow follower can be sped up.", history: twoBrokers + "; slow b2 by=1s",
			object: "b2", want: "slow b2 by=0s; kill b2"},
		{rule: "A broker that is off can only be started.", object: "b2",
			history: twoBrokers + "; slow b2 by=1s; kill b2", want: "start b2 async"},
		{rule: "The layout has room for all buttons.", history: twoBrokers, object: "b1", all: true,
			want: "slow b1 by=5s; slow b1 by=0s; kill b1; start b1 async"},
		{rule: "An only replica never follows.", history: oneBroker, object: "b", all: true,
			want: "kill b1; start b1 async"},
		{rule: "A producer sends, and can lose a response.", history: oneBroker, object: "shop",
			want: send + "; " + lose},
		{rule: "With acks=0 it has no response.", history: topic + "producer shop acks=0",
			object: "shop", want: send},
		{rule: "With traffic it sends by itself.", history: oneBroker + "; traffic shop orders",
			object: "shop", want: lose},
		{rule: "It deletes the stage's key.", object: "shop",
			history: compacted + "; produce shop orders records=(a=1)",
			want:    send + "; send shop orders records=(a)"},
		{rule: "A crashed producer has no buttons.", history: oneBroker + "; crash shop",
			object: "shop"},
		{rule: "Nor has one without a topic.", history: "cluster brokers=1; producer shop"},
		{rule: "A transactional producer is initialized first.", history: bank, object: "shop",
			want: "txn shop init async"},
		{rule: "Then it can begin.", history: bank + "; txn shop init", object: "shop",
			want: "txn shop begin async"},
		{rule: "In a transaction it sends, commits or aborts.", object: "shop",
			history: bank + "; txn shop init; txn shop begin",
			want:    send + "; txn shop commit async; txn shop abort async"},
		{rule: "A broker with two replicas has one set of buttons.", object: "b1",
			history: "cluster brokers=2; topic orders partitions=2 replicas=2",
			want:    "slow b1 by=5s; kill b1"},
		{rule: "A slow leader can be sped up.", history: twoBrokers + "; slow b1 by=1s",
			object: "b1", want: "slow b1 by=0s; kill b1"},
		{rule: "A consumer can be closed.", history: member, object: "app", want: "close app"},
		{rule: "A closed one can be restarted.", history: member + "; close app", object: "app",
			want: "restart app"},
	} {
		assert.Equal(t, row.want, buttonsOf(running(t, row.history), row.object, row.all), row.rule)
	}
}

func TestSendNamesItsKeyAndUndoesNoDelete(t *testing.T) {
	const written = compacted + "; produce shop orders records="
	const send = "; send shop orders records="
	for history, want := range map[string]string{
		written + "(a=1)":                                     "bob",
		written + "(bob=1)":                                   "carol", // Delete takes bob
		written + "(a=1)" + send + "(bob)":                    "carol",
		written + "(a=1)" + send + "(bob)" + send + "(carol)": "dave",
	} {
		r := running(t, history)
		var buttons []string
		for _, move := range stageOf(r).Buttons(r.World(r.Timeline.Len()), sayKey, false) {
			buttons = append(buttons, move.Label+": "+move.Line)
		}
		assert.Contains(t, buttons,
			"send-key-"+want+": do send shop orders customers=("+want+")", history)
	}
}
