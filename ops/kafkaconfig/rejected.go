package kafkaconfig

import (
	"cmp"

	"highwater/core/log"
	"highwater/sim/quantity"
)

// rejection is a setting for which a broker refuses to create or alter a topic.
type rejection struct {
	topic string
	// key is the topic's setting that was meant. isName is set if its name is wrong, not its value.
	key    string
	isName bool
}

// intended is the setting that was probably meant, under the name that the entry's place takes.
func (e *entry) intended() string {
	known := intended(e.key)
	if e.topic == "" {
		return known
	}
	return cmp.Or(log.TopicKey(known), known)
}

// correction is intended, with the value if that needs another unit.
func (e *entry) correction() string {
	value, err := log.TopicValue(intended(e.key), e.value)
	if err != nil || value == e.value || e.topic == "" {
		return e.intended()
	}
	return e.intended() + "=" + value
}

// findRejected looks only at commands and resources, whose settings reach a broker as written. An
// unknown name that resembles none of Kafka's may be a vendor's.
func (f *Fragment) findRejected() {
	for _, e := range f.entries {
		if e.topic == "" || e.action != actionSet || !e.altered && !e.declared {
			continue
		}
		key := canonical(e.key)
		switch meant := e.intended(); {
		case key != e.key && meant != "" && !isBrokerKey(meant):
			f.rejected = append(f.rejected, rejection{topic: e.topic, key: meant, isName: true})
		case key == e.key && !e.expression:
			value, err := kafkaValue(key, e.value)
			if err != nil || value != quantity.Bare(e.value) {
				f.rejected = append(f.rejected, rejection{topic: e.topic, key: key})
			}
		}
	}
}

// Rejected lists the settings of a topic that a broker refuses for their names, under the right
// ones, and those that it refuses for their values.
func (f *Fragment) Rejected(topic string) (names, values []string) {
	for _, r := range f.rejected {
		if r.topic == topic && r.isName {
			names = append(names, r.key)
		} else if r.topic == topic {
			values = append(values, r.key)
		}
	}
	return names, values
}
