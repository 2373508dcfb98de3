package app

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
	"highwater/viz/internal/actionstest"
	"highwater/viz/internal/incident"
)

// claim is a match of an English sentence, with the world at its moment. The first two groups of a
// sentence about a broker are its number and cluster, and the next two a topic and a partition.
type claim struct {
	*world.World
	groups []string
}

func (c claim) number(i int) int {
	n, _ := strconv.Atoi(c.groups[i]) // the patterns match only digits
	return n
}

func (c claim) broker() api.NodeID {
	return api.Broker(strings.Index("ABC", c.groups[2]), int32(c.number(1)))
}

func (c claim) topic() int32 { return c.Of(c.broker()).Image().TopicIndex(c.groups[3]) }

func (c claim) partition() *metadata.Partition {
	return c.Of(c.broker()).Partition(c.topic(), int32(c.number(4)))
}

func (c claim) minISR() int {
	return c.partition().MinISR(c.Of(c.broker()).Image().Topics[c.topic()].Config)
}

const (
	aBroker    = `^Broker (\d)(?: of cluster (.))? `
	aPartition = "`([^`]+)-(\\d+)`"
)

var claims = map[string]func(claim) bool{
	aBroker + "was fenced": func(c claim) bool {
		return !c.Of(c.broker()).Image().Broker(c.broker()).Active()
	},
	aBroker + "was accepted": func(c claim) bool {
		return c.Of(c.broker()).Image().Broker(c.broker()).Active()
	},
	aBroker + "became the leader of " + aPartition: func(c claim) bool {
		return c.partition().Leader == c.broker()
	},
	aBroker + "(?:left|joined) the ISR of " + aPartition + `.*: (\d) replica`: func(c claim) bool {
		p, text := c.partition(), c.groups[0]
		return p.InISR(c.broker()) == strings.Contains(text, "joined") && len(p.ISR) == c.number(5)
	},
	aBroker + ".* ISR of " + aPartition + `.*below .min.insync.replicas=(\d)`: func(c claim) bool {
		return c.minISR() == c.number(5) && len(c.partition().ISR) < c.minISR()
	},
	aBroker + "rejected a write to " + aPartition +
		`: the ISR has (\d).* is (\d)`: func(c claim) bool {
		r := c.Broker(c.broker()).Replica(c.topic(), int32(c.number(4)))
		known := c.Broker(c.broker()).Image.Partition(r.TP()) // the controller may be ahead
		return len(r.ISR) == c.number(5) && c.number(6) == known.MinISR(r.Log.Config)
	},
	aBroker + "rejected a write to " + aPartition + ".*: it is not the leader": func(c claim) bool {
		return !cluster.ActsAsLeader(c.World, c.broker(), c.topic(), int32(c.number(4)))
	},
	"^No leader for " + aPartition + "[^:]*?(?: of cluster (.))?:": func(c claim) bool {
		in := &c.Clusters[strings.Index("ABC", c.groups[3])]
		return in.Partition(in.Image().TopicIndex(c.groups[1]), int32(c.number(2))).Leader == 0
	},
	"^Consumer `(.*)` was assigned " + aPartition: func(c claim) bool {
		return slices.ContainsFunc(c.Member(c.groups[1]).Owned,
			func(p world.Position) bool { return int(p.Partition) == c.number(3) })
	},
	"^Consumer `(.*)` joined group `(.*)`": func(c claim) bool {
		m := c.Member(c.groups[1])
		return m.Group == c.groups[2] && m.Epoch > 0
	},
	"^Producer `([^`]*)` got no response .* within (\\d+)\u00a0s ": func(c claim) bool {
		return c.Producer(c.groups[1]).Client.Config.RequestTimeoutMS == 1000*int64(c.number(2))
	},
	"^Cluster (.) now mirrors " + aPartition: func(c claim) bool {
		in := strings.Index("ABC", c.groups[1])
		m := cluster.MirrorIn(c.World, in, c.Clusters[in].Image().TopicIndex(c.groups[2]),
			int32(c.number(3)))
		return m.Copy == nil || m.Copy.State != mirror.Stopped
	},
}

var (
	unfilled      = regexp.MustCompile("[{}]|``|`-|NONE|[Bb]roker 0|a client|offsets? -|клиента")
	sentenceFacts = regexp.MustCompile("`[^`]+`|\\d+")
)

// checkSentence compares an event's sentence with the state at its moment and its translation.
func checkSentence(t *testing.T, s *Session, n *world.Notable, matched map[string]int) {
	english, _ := incident.Words{Texts: s.texts, Lang: i18n.EN,
		World: s.playhead.World()}.Notable(n)
	russian, _ := incident.Words{Texts: s.texts, Lang: i18n.RU,
		World: s.playhead.World()}.Notable(n)
	require.NotRegexp(t, unfilled, english+russian)
	require.ElementsMatch(t, sentenceFacts.FindAllString(english, -1),
		sentenceFacts.FindAllString(russian, -1), english)
	tl := s.run().Timeline.SplitClock(n.At)
	w := tl.World(tl.StepAt(n.At))
	if w.Now != n.At || w.Notables().Count() <= n.Number {
		return // it happened within a command, and no world shows that moment
	}
	later := w.Notables().List[len(w.Notables().List)-(w.Notables().Count()-n.Number-1):]
	if slices.ContainsFunc(later, func(o world.Notable) bool {
		return o.Event.Kind == n.Event.Kind ||
			o.Event.Kind == event.LeaderChanged && o.Event.To == 0
	}) {
		return // it may have been superseded at the same instant
	}
	for pattern, holds := range claims {
		if groups := regexp.MustCompile(pattern).FindStringSubmatch(english); groups != nil {
			require.True(t, holds(claim{w, groups}), english)
			matched[pattern]++
		}
	}
}

func TestEntriesOfRandomIncidents(t *testing.T) {
	if testing.Short() {
		t.Skip("needs all its incidents to meet the rare events")
	}
	starts := []string{"variant defaults", "variant mirroring", "variant challenge-reorder",
		"variant storage", "variant challenge-lso"}
	matched := map[string]int{}
	for seed := range uint64(20) {
		t.Run(itoa(int(seed)), func(t *testing.T) {
			playRandomIncident(t, operate(t, starts[seed%5]), seed, matched)
		})
	}
	for _, rare := range []string{"cut b1 ctl; 12s; heal b1 ctl; 40s",
		"alter orders min.insync.replicas=3; kill b3; 15s"} {
		s := operate(t, rare)
		for _, n := range s.playhead.World().Notables().List {
			checkSentence(t, s, &n, matched)
		}
	}
	for pattern := range claims {
		assert.Positive(t, matched[pattern], "no sentence matched %s", pattern)
	}
}

func playRandomIncident(t *testing.T, s *Session, seed uint64, matched map[string]int) {
	random, said := rand.New(rand.NewPCG(seed, 0)), map[string]string{}
	for range 14 {
		command := actionstest.Random(s.playhead.World(), random)
		t.Log(command)
		if s.Do(command) != nil {
			continue // past the sandbox's limits
		}
		before := listed(s)
		perform(t, s, itoa(random.IntN(2000))+"ms; wait "+itoa(1+random.IntN(25))+"s")
		p := s.Status().Incident
		if p.Omitted == "" {
			require.Equal(t, before, listed(s)[:len(before)], "entries are only appended")
		}
		for _, e := range p.Entries {
			if earlier, ok := said[e.ID]; ok {
				require.Equal(t, earlier, e.Time+e.Text)
			}
			said[e.ID] = e.Time + e.Text
		}
		for _, next := range p.Upcoming {
			require.NotRegexp(t, unfilled, next.Text)
		}
	}
	reopened := requireLinkReopens(t, s)
	require.Equal(t, listed(s), listed(reopened))
	require.Equal(t, s.Status().Incident.Charts, reopened.Status().Incident.Charts)
	for _, item := range s.incident.Items {
		require.NotEmpty(t, s.reasonsOf(&item), item.Text)
		if item.Notable != nil {
			checkSentence(t, s, item.Notable, matched)
		}
	}
}
