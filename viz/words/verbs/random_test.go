package verbs_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
)

var (
	unfilled = regexp.MustCompile("[{}]|\\[[a-z]|``|`-|NONE|[Bb]roker 0|a client|offset -")
	// facts are the names and numbers that a sentence must have in both languages.
	facts = regexp.MustCompile("`[^`]+`|\\d+")
)

const (
	node      = "((?i:broker \\d|the controller)(?: of cluster .)?|(?i:producer|consumer) `[^`]+`)"
	partition = "`([^`]+)-(\\d+)`"
	where     = "(?: in cluster (.))?"
)

// state answers questions about a world by the names that a reader sees.
type state struct {
	*world.World
	before *world.World
}

func (s state) node(name string) api.NodeID {
	if _, client, ok := strings.Cut(strings.TrimSuffix(name, "`"), "`"); ok {
		sel, _ := actions.Resolve(s.World, client)
		return sel.Node
	}
	name, letter, _ := strings.Cut(name, " of cluster ")
	if strings.HasSuffix(name, "controller") {
		return api.Controller(clusterIndex(letter))
	}
	return api.Broker(clusterIndex(letter), int32(number(name[len("broker "):])))
}

func (s state) topic(in int, name string) int32 { return s.Clusters[in].Image().TopicIndex(name) }

func (s state) partition(in int, topic, part string) *metadata.Partition {
	return s.Clusters[in].Partition(s.topic(in, topic), int32(number(part)))
}

// brokersUp counts the running brokers of a cluster.
func (s state) brokersUp(letter string) (up, all int) {
	for _, b := range s.Clusters[clusterIndex(letter)].InService() {
		all++
		if b.Up {
			up++
		}
	}
	return up, all
}

// running reports whether a broker or client is running.
func (s state) running(name string) bool {
	id := s.node(name)
	if p := cluster.Producer(s.World, id); p != nil {
		return !p.Client.Closed
	}
	if m := s.MemberByID(id); m != nil {
		return m.Running
	}
	return cluster.Up(s.World, id)
}

func clusterIndex(letter string) int { return strings.Index("ABC", letter) }

func number(digits string) int {
	n, _ := strconv.Atoi(digits) // the patterns match only digits
	return n
}

// claims are what English sentences say, each with its test against the state.
var claims = map[string]func(s state, m []string) bool{
	node + " (?:crashed|lost power|shut down)": func(s state, m []string) bool {
		return !s.running(m[1])
	},
	node + " was (?:re)?started": func(s state, m []string) bool { return s.running(m[1]) },
	node + " (froze|resumed after)": func(s state, m []string) bool {
		return s.Broker(s.node(m[1])).Paused == (m[2] == "froze")
	},
	`Broker (\d) joined (?:the cluster|cluster (.))`: func(s state, m []string) bool {
		id := api.Broker(clusterIndex(m[2]), int32(number(m[1])))
		return s.before.Broker(id) == nil && s.Broker(id) != nil
	},
	"All (?:stopped )?brokers" + where + " (crashed|were)": func(s state, m []string) bool {
		up, all := s.brokersUp(m[1])
		return m[2] == "crashed" && up == 0 || m[2] == "were" && up == all
	},
	node + " was moved to cluster (.)": func(s state, m []string) bool {
		id := s.node(m[1])
		return s.ClusterOf(id) == clusterIndex(m[2]) && s.before.ClusterOf(id) != s.ClusterOf(id)
	},
	"Producer `(.*)` was restarted with `(.*?)=(.*?)`": func(s state, m []string) bool {
		was, _ := s.before.Producer(m[1]).Client.Config.Get(m[2])
		is, _ := s.Producer(m[1]).Client.Config.Get(m[2])
		return was != is && is == strings.Replace(m[3], "all", "-1", 1)
	},
	"of topic `(.*)`" + where + " was changed to `(.*)=(.*)`": func(s state, m []string) bool {
		in := clusterIndex(m[2])
		is, _ := cluster.TopicIn(s.World, in, s.topic(in, m[1])).Config.Get(m[3])
		return is == m[4]
	},
	"Topic `(.*)`" + where + ` grew from (\d+) to (\d+)`: func(s state, m []string) bool {
		in, topic := clusterIndex(m[2]), s.topic(clusterIndex(m[2]), m[1])
		return len(cluster.TopicIn(s.before, in, topic).Parts) == number(m[3]) &&
			len(cluster.TopicIn(s.World, in, topic).Parts) == number(m[4])
	},
	node + " became the leader of " + partition: func(s state, m []string) bool {
		id := s.node(m[1])
		return s.partition(id.Cluster(), m[2], m[3]).Leader == id
	},
	node + " was (removed from|returned to) the ISR of " +
		partition: func(s state, m []string) bool {
		id := s.node(m[1])
		return s.partition(id.Cluster(), m[3], m[4]).InISR(id) == (m[2] == "returned to")
	},
	partition + where + ` (?:was assigned )?to brokers \[(.*)\]`: func(s state, m []string) bool {
		p := s.partition(clusterIndex(m[3]), m[1], m[2])
		var kept []string
		for _, id := range p.Replicas {
			if !slices.Contains(p.Removing, id) {
				kept = append(kept, fmt.Sprint(id.Local()))
			}
		}
		return strings.Join(kept, ", ") == m[4]
	},
	"link between " + node + " and " + node +
		" was (cut|restored)": func(s state, m []string) bool {
		return s.Net.IsCut(s.node(m[1]), s.node(m[2])) == (m[3] == "cut")
	},
	node + " was isolated": func(s state, m []string) bool {
		id := s.node(m[1])
		for b := range s.AllBrokers() {
			if b.ID != id && !b.Removed && !s.Net.IsCut(id, b.ID) {
				return false
			}
		}
		return true
	},
	`The (\w+) (request|response) from ` + node + " to " + node +
		" was (dropped|delayed)": func(s state, m []string) bool {
		return slices.ContainsFunc(s.Net.Messages, func(msg *network.Message) bool {
			was := s.before.Message(msg.ID)
			return was != nil && msg.Request.Kind.String() == m[1] &&
				msg.Answer == (m[2] == "response") && msg.From == s.node(m[3]) &&
				msg.To == s.node(m[4]) && (m[5] == "dropped" && msg.Lost == why.DroppedByCommand ||
				m[5] == "delayed" && (msg.Due > was.Due || was.Due == api.Never))
		})
	},
	"Producer `(.*)` sent (?:a|(\\d+)) (?:record|tombstone)": func(s state, m []string) bool {
		return s.Producer(m[1]).Sent-s.before.Producer(m[1]).Sent >= int64(max(number(m[2]), 1))
	},
	"Consumer `(.*)` of group `(.*)` subscribed to `(.*)`": func(s state, m []string) bool {
		member := s.Member(m[1])
		return member.Group == m[2] && cluster.TopicName(s.World, member.Topic) == m[3]
	},
	node + " did not compact " + partition + ": its only": func(s state, m []string) bool {
		return len(cluster.Log(s.World, s.node(m[1]), s.topic(s.node(m[1]).Cluster(), m[2]),
			int32(number(m[3]))).Segments) == 1
	},
}

func factsOf(sentence string) []string { return facts.FindAllString(sentence, -1) }
