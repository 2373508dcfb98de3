package form

import (
	"fmt"

	"highwater/book/link"
	"highwater/explain/forecast"
	"highwater/sim/quantity"
	"highwater/text/amount"
)

// The times that the scenes' parameters take, in milliseconds.
const (
	minuteMs = 60_000
	hourMs   = 60 * minuteMs
	dayMs    = 24 * hourMs

	keepLeast, keepMost     = hourMs, 30 * dayMs
	rollLeast, rollMost     = minuteMs, 30 * dayMs
	retainLeast, retainMost = hourMs, 30 * dayMs
)

// scene shows the rule behind the headline, with the topic's values if a scene takes them.
func (t *Topic) scene(lead forecast.Answer, lang amount.Lang) *Scene {
	switch {
	case lead.Setting == forecast.OffsetsRetention:
		return Example("#lesson=basics-consumers", lang)
	case lead.Setting == forecast.RemoteStorage:
		return Example("#lesson=tiers", lang)
	case lead.Setting == forecast.RetentionBytes:
		return Example("#lesson=retention&at=paused", lang)
	case lead.Forever && t.Policy() == forecast.Delete:
		return Example("#lesson=segments", lang)
	case lead.Forever:
		return Example("#lesson=why-not-compacted", lang)
	case lead.Kind == forecast.BrokerAway:
		return OutageScene(t.Topic, lang)
	}
	return RetentionScene(t.Topic, lang)
}

// OutageScene shows a replica that misses a delete, with the topic's delete.retention.ms.
func OutageScene(t forecast.Topic, lang amount.Lang) *Scene {
	s := sceneWriter{topic: t, lang: lang}
	retain := s.within(forecast.DeleteRetention, retainLeast, retainMost)
	outage := max(2*retain, retain+2*hourMs) // the first pass comes after an hour
	return s.scene("box.scene.outage", link.To("deleted-comes-back").
		With("set.outage", quantity.Time.Text(outage)).With("set.retain", fmt.Sprint(retain)).
		With("at", "setting"))
}

// RetentionScene shows how long a record stays, with the topic's retention.ms and segment.ms.
func RetentionScene(t forecast.Topic, lang amount.Lang) *Scene {
	s := sceneWriter{topic: t, lang: lang}
	keep := s.within(forecast.RetentionMs, keepLeast, keepMost)
	roll := s.within(forecast.SegmentMs, rollLeast, rollMost)
	return s.scene("box.scene.retention", link.To("retention").
		With("set.keep", fmt.Sprint(keep)).With("set.roll", fmt.Sprint(roll)).With("at", "placed"))
}

// Example is a scene that takes none of the reader's values, and says so.
func Example(address string, lang amount.Lang) *Scene {
	return &Scene{Label: forecast.Say("box.see-example").In(lang), Link: address,
		Note: forecast.Say("box.scene.example").In(lang)}
}

// sceneWriter notes each value that a scene cannot take as it is.
type sceneWriter struct {
	topic   forecast.Topic
	lang    amount.Lang
	changes string
}

func (s *sceneWriter) within(name string, least, most int64) int64 {
	own := s.topic.Value(name)
	value := min(max(own, least), most)
	if own == forecast.Unlimited {
		value = most
	}
	if value != own {
		s.changes += " " + forecast.Say("box.scene.clamped", "name", name,
			"own", s.topic.Words(name, s.lang),
			"value", quantity.Milliseconds.Words(s.lang, value)).In(s.lang)
	}
	return value
}

func (s *sceneWriter) scene(noteKey string, l link.Link) *Scene {
	return &Scene{Label: forecast.Say("box.see").In(s.lang), Link: l.Readable(),
		Note: forecast.Say(noteKey).In(s.lang) + s.changes}
}
