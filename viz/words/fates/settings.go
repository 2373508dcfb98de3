package fates

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/events"
)

// Differences says which settings Kafka would take otherwise.
func (w Words) Differences() []fateview.Note {
	return w.warnings(func(reason why.Why) bool { return !needsBrokers(reason) })
}

// uncreated names the settings that keep Kafka from creating a topic.
func (w Words) uncreated() []fateview.Note { return w.warnings(needsBrokers) }

func needsBrokers(reason why.Why) bool {
	return reason == why.ConfigNeedsBrokers || reason == why.ConfigMakerNeedsBrokers
}

func (w Words) warnings(isWanted func(why.Why) bool) (notes []fateview.Note) {
	for _, e := range w.Warnings {
		if isWanted(e.Why) {
			notes = append(notes, fateview.Note{Tone: fateview.Warn,
				Text: code(eventview.ConfigWarning(&e).Setting) + ": " + w.why(e)})
		}
	}
	return notes
}

// autoCreated tells of each topic that no command has created. A typo in a name is the usual cause.
func (w Words) autoCreated() (notes []fateview.Note) {
	for _, e := range w.AutoCreated {
		notes = append(notes, w.autoCreation(e))
	}
	return notes
}

func (w Words) autoCreation(e event.Event) fateview.Note {
	topics := cluster.TopicList(w.World, e.Node.Cluster())
	name, key := topics[e.Topic].Name, "fate.auto-created"
	partitions, replicas := events.Of(e).TopicSize()
	detail := w.say("fate.auto-created-as", "partitions", partitions, "replicas", replicas)
	var others []string
	for i := range topics[:e.Topic] {
		if topics[i].Exists() && !topics[i].Internal() {
			others = append(others, topics[i].Name)
		}
	}
	wasDeleted := func(t metadata.Topic) bool { return t.Gone && t.Name == name }
	if slices.ContainsFunc(topics[:e.Topic], wasDeleted) {
		key = "fate.auto-recreated"
	} else if similar := line.Nearest(name, others); similar != "" {
		detail = w.say("fate.auto-created-like", "other", code(similar)) + " " + detail
	}
	return fateview.Note{Tone: fateview.Warn, Detail: detail,
		Text: w.say(key, "topic", code(name), "client", code(w.World.Name(e.Peer)))}
}

// suspendedTraffic explains why a long history has so few records.
func (w Words) suspendedTraffic() []fateview.Note {
	if !w.HasSuspendedTraffic {
		return nil
	}
	return []fateview.Note{{Tone: fateview.Warn, Text: w.say("fate.traffic-suspended"),
		Detail: w.say("fate.traffic-kept")}}
}
