package player

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/explain/subject"
	"highwater/sim"
	"highwater/tests/support/scenario"
	"highwater/viz/cluster"
)

func TestOnlyWhatIsOnStageTakesPlaybackTime(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), "cluster brokers=3; cluster; topic orders; topic other")
	orders, _ := cluster.TopicNamed(w, "orders")
	other, _ := cluster.TopicNamed(w, "other")
	brokers, far := cluster.BrokerList(w, 0), cluster.BrokerList(w, 1)[0].ID
	b1, b2 := brokers[0].ID, brokers[1].ID
	on := func(kind event.Kind, topic int32) event.Event {
		return event.Event{Kind: kind, Node: b2, Peer: b1, Topic: topic}
	}
	state := func(to mirror.State) event.Event {
		return event.Event{Kind: event.MirrorState, Topic: -1, To: int64(to)}
	}
	fetch, write := on(event.Fetched, orders), on(event.Appended, orders)
	copied := event.Event{Kind: event.Fetched, Node: far, Peer: b1, Topic: orders}
	var free subject.Scene
	onlyB1 := subject.Scene{Cast: subject.Cast{Brokers: subject.Names{"b1"}}}
	plays := subject.Scene{Play: []string{event.Appended.String(), event.Rolled.String()},
		Cast: subject.Cast{Topics: subject.Names{"orders"}}}
	for _, c := range []struct {
		name, screen, part string
		scene              subject.Scene
		event              event.Event
		want               float32
	}{
		{"a fetch", "replicas", "", free, fetch, 1},
		{"by a broker outside the cast", "replicas", "", onlyB1, fetch, 0},
		{"which another screen may draw", "disk", "", onlyB1, fetch, 1},
		{"a write counts on any broker", "replicas", "", onlyB1, write, 1},
		{"a kind that the scene plays", "replicas", "", plays, write, 1},
		{"even if it is not drawn", "replicas", "", plays, on(event.Rolled, orders), 1},
		{"but not in another topic", "replicas", "", plays, on(event.Appended, other), 0},
		{"a kind that it does not play", "replicas", "", plays, fetch, 0},
		{"a read of no records", "replicas", "", free, on(event.MemberFetched, orders), 0},
		{"a client comes to its site", "mirror", "", free, on(event.ClientMade, -1), subjectWeight},
		{"only where sites are drawn", "replicas", "", free, on(event.ClientMade, -1), 0},
		{"a write takes no pipe", "mirror", "tiles", free, write, 1},
		{"an election among epochs", "mirror", "epochs", free, on(event.LeaderChanged, orders), 1},
		{"the ISR is no replica's row", "replicas", "", onlyB1, on(event.ISRChanged, orders), 1},
		{"a copy between sites", "mirror", "", free, copied, 1},
		{"through the pipe", "mirror", "tiles", free, copied, namedWeight},
		{"a copy within a site", "mirror", "tiles", free, fetch, 0},
		{"an unseen election", "mirror", "", free, on(event.LeaderChanged, orders), 0},
		{"a site's new epoch", "mirror", "site-epochs", free, on(event.LeaderChanged, orders),
			namedWeight},
		{"an unseen ISR", "mirror", "", free, on(event.ISRChanged, orders), 0},
		{"that of drawn followers", "mirror", "followers", free, on(event.ISRChanged, orders), 1},
		{"a passing state", "mirror", "", free, state(mirror.Stopping), 0},
		{"in the graph of states", "mirror", "state-graph", free, state(mirror.Stopping), 1},
		{"a failover", "mirror", "", free, state(mirror.Stopped), subjectWeight},
	} {
		a := attention{world: w, stop: &lesson.Stop{Scene: c.scene},
			parts: partsOn(c.screen, c.part)}
		assert.Equal(t, c.want, a.weight(c.event), c.name)
	}
}

// partsOn are those of a stop that names one on a screen.
func partsOn(screen, part string) subject.Parts {
	parts := lesson.ScreenParts(screen)
	parts.ByName, parts.Shown = true, append(parts.Shown, part)
	return parts
}

func TestAWaitIsPlayedOnlyWhereItCanBeSeen(t *testing.T) {
	isSeen := func(screen, part string, stop lesson.Stop) bool {
		return attention{stop: &stop, parts: partsOn(screen, part)}.drawsClock()
	}
	assert.False(t, isSeen("disk", "epochs", lesson.Stop{}))
	assert.True(t, isSeen("disk", "timers", lesson.Stop{}))
	assert.True(t, isSeen("producer", "", lesson.Stop{}))
	assert.True(t, isSeen("disk", "", lesson.Stop{Picture: lesson.Picture{Time: []string{"age"}}}))
	assert.True(t, isSeen("disk", "", lesson.Stop{Scene: subject.Scene{Play: []string{"waited"}}}))
}
