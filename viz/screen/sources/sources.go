package sources

import (
	"highwater/core/metadata"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/ladder"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
)

// Diagram stands beside a log.
var Diagram = inset.Diagram{Name: part, Rank: inset.Last, Room: room, Draw: drawSources}

const part = "sources"

func room(s *inset.Canvas) stage.Room {
	if !s.Draws(part) {
		return stage.Room{}
	}
	return ladder.Room(len(places(s)), len(keepers(s)))
}

func drawSources(s *inset.Canvas, b draw.Box) {
	if s.Draws(part) && !b.Empty() {
		logview.Part(s.Kit, part, b,
			func() { ladder.Draw(s, b, s.In.Setting, places(s), keepers(s)) })
	}
}

// places are all of them, those first that count before others.
func places(s *inset.Canvas) []ladder.Rung {
	list := placesIn(s, s.In.After)
	if s.Done >= 1 || !cluster.Made(s.In.Before) {
		return list
	}
	before := placesIn(s, s.In.Before)
	for i := range list {
		changed := list[i].Given != before[i].Given
		if s.Done < 0.5 {
			list[i] = before[i]
		}
		list[i].HasChanged = changed
	}
	return list
}

func placesIn(s *inset.Canvas, w *cluster.World) []ladder.Rung {
	key, fixed, restart := s.In.Setting, "", ""
	topic := cluster.Topic(w, s.Topic)
	if !cluster.OfTopics(key) {
		topic = nil
		if !metadata.Dynamic(key) {
			fixed, restart = s.In.Say("settings.not-here"), s.In.Say("settings.fixed")
		}
	}
	name := cluster.TopicName(w, s.Topic)
	list := []ladder.Rung{
		metadata.OfTopic:  {Name: s.In.Say("settings.topic", "name", name)},
		metadata.OfBroker: {Name: s.In.Say("stage.broker", "n", int(s.Node)), Never: fixed},
		metadata.OfAll:    {Name: s.In.Say("settings.all"), Never: fixed},
		metadata.OfFile:   {Name: "server.properties", Advice: restart},
		metadata.OfKafka:  {Name: s.In.Say("settings.kafka")},
	}
	if topic == nil {
		list[metadata.OfTopic].Never = s.In.Say("settings.no-topic")
	}
	for i, g := range cluster.Given(w, topic, s.Node, key) {
		if p := &list[g.Source]; p.Given == "" {
			p.Given = s.ConfigValue(g.Key, g.Value)
			p.Counts, p.IsBeaten = i == 0 && !s.IsAsked(), i > 0 && !s.IsAsked()
			if g.Key != key {
				p.Given = g.Key + "=" + p.Given
			}
		}
	}
	return list
}

// keepers say what keeps the values of the places that begin with one.
func keepers(s *inset.Canvas) map[int]string {
	if !s.Draws("source-notes") {
		return nil
	}
	return map[int]string{
		int(metadata.OfTopic): "__cluster_metadata · " + s.In.Say("settings.running"),
		int(metadata.OfFile):  s.In.Say("settings.disk"),
		int(metadata.OfKafka): s.In.Say("settings.code"),
	}
}
