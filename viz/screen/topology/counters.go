package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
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
func (s *scene) withMinISR(list []Gauge) []Gauge {
	for i, tp := range s.shown {
		if i > 0 && s.shown[i-1].Topic == tp.Topic {
			continue
		}
		var g Gauge
		for index := range s.World.Clusters {
			under := slices.ContainsFunc(s.shown,
				func(x api.TP) bool { return x.Topic == tp.Topic && s.underMinISR(index, x) })
			topic := cluster.TopicIn(s.World, index, tp.Topic)
			if topic != nil && topic.Exists() && (g.Name == "" || under) {
				g = Gauge{Name: "min.insync.replicas", Value: topic.Config.MinInSyncReplicas,
					help: "damage.help.min-isr", alarm: under,
					line: "select topic:" + topic.Name + InCluster(index)}
			}
		}
		g.Text = number(g.Value)
		if s.shown[0].Topic != s.shown[len(s.shown)-1].Topic {
			g.Name = cluster.TopicName(s.World, tp.Topic) + ": " + g.Name
		}
		at := slices.IndexFunc(list, func(g Gauge) bool { return g.line == "" })
		if at < 0 || !g.alarm {
			at = len(list)
		}
		list = slices.Insert(list, at, g)
	}
	return list
}

// counters draws the full picture's gauges at the bottom of an area, and returns the rest of it.
func (s *scene) counters(area draw.Box) draw.Box {
	var strip draw.Box
	if hidden := len(s.Partitions) - PartitionsMax; hidden > 0 {
		strip, area = area.CutBottom(16, 2)
		s.label(strip, s.muted(theme.Small), s.in.Say("cluster.hidden", "n", hidden))
	}
	if !s.full {
		return area
	}
	gauges := s.withMinISR(slices.DeleteFunc(s.Gauges(s.in.Say),
		func(g Gauge) bool { return g.Value == 0 }))
	switch {
	case area.H < 130:
	case area.H < 300 || area.W < 700:
		strip, area = area.CutBottom(16, 5)
		s.gaugeLine(strip, gauges, theme.Tiny)
	default:
		strip, area = area.CutBottom(draw.TargetMin, 4)
		rest := s.gaugeLine(strip, gauges, theme.Small)
		// Values come and go. The legend stays away unless a few more would fit.
		_, rest = rest.CutLeft(max(strip.W/3-(strip.W-rest.W), 0), 0)
		s.label(rest, s.muted(theme.Tiny).At(draw.End), s.in.Say("cluster.legend"))
	}
	return area
}

// gaugeLine writes as many gauges as fit in a line, and returns the rest of it.
func (s *scene) gaugeLine(b draw.Box, gauges []Gauge, px float32) draw.Box {
	for _, g := range gauges {
		words, text := s.muted(px), g.Name+" "+g.Text
		hit := draw.Hit{Tip: s.in.Say(g.help), Say: text}
		if g.alarm {
			words = words.In(s.T.Gone.Edge)
		}
		if g.line != "" && g.alarm {
			words = words.Bold()
		}
		if g.Text != number(g.Value) {
			hit.Tip += " " + s.in.Say("damage.help.internal")
		}
		pad := float32(0)
		if g.line != "" && s.in.Cue.End == nil { // a lesson has no list of incidents
			hit.Line = g.line
			if g.alarm {
				pad = 7
			}
		}
		if strings.HasPrefix(hit.Line, "why ") {
			hit.Tip += " " + s.in.Say("damage.help.list")
		}
		width := words.Width(text) + 2*pad + 1
		if width > b.W {
			continue
		}
		var box draw.Box
		box, b = b.CutLeft(width, 14-pad)
		if pad > 0 {
			s.Rect(box.Pad(0, max(box.H-20, 0)/2), s.T.Gone.Style(1, 8))
		}
		s.label(box.Pad(pad, 0), words, text)
		hit.Box = ui.Target(box)
		hit.Box.Y = box.Bottom() - hit.Box.H // the stage may end here
		s.Hit(hit)
	}
	return b
}
