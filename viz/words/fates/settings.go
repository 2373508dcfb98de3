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
	"highwater/viz/story"
	"highwater/viz/words/events"
)

// Differences says which settings Kafka would take otherwise.
func (w Words) Differences() []fateview.Note {
	return w.warnings(func(reason why.Why) bool { return !needsBrokers(reason) })
}

// Surprises tell of topics that Kafka could not create or has created unasked, and of traffic that
// a jump has held back.
func (w Words) Surprises() []fateview.Note {
	notes := w.warnings(needsBrokers)
	for _, e := range w.AutoCreated {
		notes = append(notes, w.autoCreation(e))
	}
	return append(notes, w.suspendedTraffic()...)
}

func needsBrokers(reason why.Why) bool {
	return reason == why.ConfigNeedsBrokers || reason == why.ConfigMakerNeedsBrokers
}

func (w Words) warnings(isWanted func(why.Why) bool) (notes []fateview.Note) {
	for _, e := range w.Warnings {
		if isWanted(e.Why) {
			notes = append(notes, fateview.Note{Tone: fateview.Warn,
				Text: code(eventview.ConfigWarning(&e).Setting) + ": " + w.Why(e)})
		}
	}
	return notes
}

// autoCreation tells of a topic that no command has created. A typo is the usual cause.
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

// Why words an event's reason. A reason whose general text lists several cases, says what may
// follow, or tells a passing state in the present tense, has another one here.
func (w Words) Why(e event.Event) string {
	key := "fate.why-" + e.Why.Key()
	if !w.Texts.Has(key) {
		key = "why." + e.Why.Key()
	}
	text, _ := story.Sourced(w.say(key, story.LocalArgs(w.Texts, w.Lang, w.World, e)...))
	return text
}

// ShortcutNotes name the simplifications that the history has run into.
func (w Words) ShortcutNotes() (notes []fateview.Note) {
	for _, s := range w.Shortcuts {
		notes = append(notes, fateview.Note{Text: w.say("fate.shortcut"),
			Detail: w.say("fate.shortcut-" + string(s))})
	}
	return notes
}
