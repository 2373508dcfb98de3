package layers

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/words/damage"
)

// Gauge is a counter of records or a broker metric.
type Gauge struct {
	Name  string
	Value int64
	Text  string // the value, with the share of internal topics
	help  string // the key of its explanation
	line  string // what a click does
	alarm bool   // a value above zero indicates a problem
}

// Gauges returns the counters of damage, the broker metrics under their JMX names, and then the
// counters of healthy traffic.
func (m *Summary) Gauges(say func(string, ...any) string) (list []Gauge) {
	add := func(name, id string, value int64, alarm bool) *Gauge {
		list = append(list, Gauge{Name: name, Value: value, Text: number(value), alarm: alarm,
			help: "damage.help." + id})
		return &list[len(list)-1]
	}
	for _, kind := range damage.Kinds {
		total := damage.Total(m.Counters, m.Damage, kind)
		add(say(counterNames[kind]), kind, total, true).line = "why damage-" + kind
	}
	internal := m.internal.Named()
	for i, metric := range m.Metrics.Named() {
		g := add(metric.Name, strings.ToLower(metric.Name), metric.Value, true)
		if n := internal[i].Value; n > 0 {
			g.Text = say("damage.internal", "shown", metric.Value-n, "n", n)
		}
	}
	add(say("cluster.acknowledged"), "acknowledged", m.Counters.Acknowledged, false)
	add(say("cluster.total-lag"), "lag", m.Counters.Lag, false)
	var unprocessed int64
	for i := range m.Groups {
		unprocessed += m.Groups[i].Unprocessed
	}
	if unprocessed > 0 {
		add(say("damage.counter.unprocessed"), "unprocessed", unprocessed, false)
	}
	return list
}

var counterNames = map[string]string{"lost": "cluster.lost", "duplicated": "cluster.duplicated",
	"reordered": "cluster.reordered", "skipped": "cluster.skipped", "reread": "cluster.reread",
	"resurrected": "damage.counter.resurrected", "blocked": "damage.counter.blocked"}

// withMinISR adds each topic's min.insync.replicas: at the end or, while a partition is under it,
// right after the counters of damage.
func (f *flow) withMinISR(list []Gauge) []Gauge {
	shown := f.shownOf(f.in)
	for i, tp := range shown {
		if i > 0 && shown[i-1].Topic == tp.Topic {
			continue
		}
		var g Gauge
		for index := range f.World.Clusters {
			under := slices.ContainsFunc(shown,
				func(x api.TP) bool { return x.Topic == tp.Topic && f.underMinISR(index, x) })
			topic := cluster.TopicIn(f.World, index, tp.Topic)
			if topic != nil && topic.Exists() && (g.Name == "" || under) {
				g = Gauge{Name: "min.insync.replicas", Value: topic.Config.MinInSyncReplicas,
					help: "damage.help.min-isr", alarm: under,
					line: "select topic:" + topic.Name + cluster.InCluster(index)}
			}
		}
		g.Text = number(g.Value)
		if shown[0].Topic != shown[len(shown)-1].Topic {
			g.Name = cluster.TopicName(f.World, tp.Topic) + ": " + g.Name
		}
		at := slices.IndexFunc(list, func(g Gauge) bool { return g.line == "" })
		if at < 0 || !g.alarm {
			at = len(list)
		}
		list = slices.Insert(list, at, g)
	}
	return list
}
