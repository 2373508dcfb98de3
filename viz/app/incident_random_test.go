//go:build full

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
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/sim/world"
	"highwater/text/cast"
	"highwater/text/i18n"
	"highwater/viz/app/actionstest"
	"highwater/viz/cluster"
	"highwater/viz/words/incident"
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
		return c.partition().Leader == c.broker() && cluster.Up(c.World, c.broker())
	},
	aBroker + "did not acknowledge a write to " + aPartition + ": .acks=all": func(c claim) bool {
		r := c.Broker(c.broker()).Replica(c.topic(), int32(c.number(4)))
		return slices.ContainsFunc(r.Books, func(f broker.Book) bool {
			return slices.Contains(r.ISR, f.ID) && f.LEO < r.Log.EndOffset
		})
	},
	aBroker + "(?:left|joined) the ISR of " + aPartition + `.*: (\d) replica`: func(c claim) bool {
		p, text := c.partition(), c.groups[0]
		return p.InISR(c.broker()) == strings.Contains(text, "joined") && len(p.ISR) == c.number(5)
	},
	aBroker + ".* ISR of " + aPartition + `.*below .min.insync.replicas=(\d)`: func(c claim) bool {
		return c.minISR() == c.number(5) && len(c.partition().ISR) < c.minISR()
	},
	aBroker + "(?:rejected|did not acknowledge) a write to " + aPartition +
		`:.* the ISR has (\d).* is (\d)`: func(c claim) bool {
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
		for _, g := range c.Groups { // a member learns its ID and epoch from a later response
			if g.Name == c.groups[2] && slices.ContainsFunc(g.Sessions,
				func(s group.Session) bool { return s.Client == m.ID }) {
				return true
			}
		}
		return m.Group == c.groups[2] && m.Epoch > 0
	},
	"^Producer `([^`]*)` got no response .* within (\\d+)\u00a0s ": func(c claim) bool {
		return c.Producer(c.groups[1]).Client.Config.RequestTimeoutMS == 1000*int64(c.number(2))
	},
	"o leader for " + aPartition + ".*Electing": func(c claim) bool {
		return slices.ContainsFunc(c.Clusters, func(in world.Cluster) bool {
			topic := in.Image().TopicIndex(c.groups[1])
			p := in.Partition(topic, int32(c.number(2)))
			return p != nil && p.Leader == 0 &&
				!in.Image().Topics[topic].Config.UncleanLeaderElection &&
				slices.ContainsFunc(p.Replicas, func(id api.NodeID) bool { return c.Broker(id).Up })
		})
	},
	"^Cluster (.) (?:now )?mirrors " + aPartition: func(c claim) bool {
		leader, copied := c.mirrorLeader()
		return copied.Source != 0 && !c.Net.IsCut(leader, copied.Source)
	},
	"^Cluster (.) cannot mirror " + aPartition: func(c claim) bool {
		_, copied := c.mirrorLeader()
		return copied == nil || !copied.Copies()
	},
	"have the same key, and all go to " + aPartition: func(c claim) bool {
		in := &c.Clusters[0]
		l := in.LeaderReplica(in.Image().TopicIndex(c.groups[1]), int32(c.number(2))).Log
		hot := slices.IndexFunc(c.Traffic, func(t world.Traffic) bool { return t.HotPercent > 0 })
		found := false
		world.Poll(l, false, l.LogStart, func(r *record.Record) bool {
			found = hot >= 0 && string(r.Key) == cast.HotKey(c.Traffic[hot].Customers)
			return !found
		})
		return found
	},
}

// mirrorLeader finds the mirror partition of a sentence whose groups are a cluster and a partition.
func (c claim) mirrorLeader() (api.NodeID, *mirror.Partition) {
	in := strings.Index("ABC", c.groups[1])
	id, r := c.ActiveLeader(in, api.TP{Topic: c.Clusters[in].Image().TopicIndex(c.groups[2]),
		Partition: int32(c.number(3))})
	if r == nil {
		return 0, nil
	}
	return id, r.Mirror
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
	starts := []string{"variant defaults", "variant mirroring", "variant challenge-reorder",
		"variant storage", "variant challenge-lso"}
	matched := map[string]int{}
	for seed := range uint64(20) {
		t.Run(itoa(int(seed)), func(t *testing.T) {
			playRandomIncident(t, operate(t, starts[seed%5]), seed, matched)
		})
	}
	for _, rare := range []string{"cut b1 ctl; 12s; heal b1 ctl; 40s",
		"alter orders min.insync.replicas=3; kill b3; 15s", "quorum down; kill b1; wait 1m",
		underMinISR, lastInSyncDies, staleComesBack, hotKeyTraffic, rebalanceLoop, mirrorOutage} {
		s := operate(t, rare)
		for _, item := range s.account().Items {
			if item.Notable != nil {
				checkSentence(t, s, item.Notable, matched)
			}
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
