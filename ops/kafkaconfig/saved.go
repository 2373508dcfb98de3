package kafkaconfig

import (
	"errors"
	"fmt"
)

// SavedName is the file in which `audit -o` saves a topic's settings with each of its replicas.
const SavedName = "highwater-topic.properties"

// ResolveSaved is Resolve for one of several topics that has saved settings. The files may
// describe only the other topics.
func ResolveSaved(q Request) (*Result, error) {
	r, err := Resolve(q)
	if _, onlyOthers := errors.AsType[*TopicError](err); onlyOthers {
		q.Files = nil
		return Resolve(q)
	}
	return r, err
}

func parseSaved(data []byte) (*File, error) {
	f := newFile(SavedName)
	text, err := decode(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", SavedName, err)
	}
	f.readLines(plainText.Replace(text), 0, scope{level: levelSaved, generated: true})
	for i, e := range f.entries {
		if isBrokerKey(e.key) {
			f.entries[i].level = levelStaticBroker
		}
	}
	return f, nil
}
