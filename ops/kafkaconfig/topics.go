package kafkaconfig

import (
	"maps"
	"slices"
)

// ResolveTopics resolves a request for several topics, ignoring q.Topic. The topics that are
// internal or named in a file get their own results; common applies to the rest. It is an error if
// the files describe only other topics.
func ResolveTopics(q Request, topics []string) (common *Result, own map[string]*Result, err error) {
	q.Files = withIncludes(q.Files)
	named, indexes := map[string]bool{}, make([]map[string][]int, len(q.Files))
	for i, f := range q.Files {
		maps.Copy(named, f.topics)
		indexes[i] = map[string][]int{}
		for n, e := range f.entries {
			if isTopicExpression(e.topic) {
				e.topic = "" // it may be any topic
			}
			indexes[i][e.topic] = append(indexes[i][e.topic], n)
		}
	}
	delete(named, "")
	resolve := func(topic string) (*Result, error) {
		one := q
		one.Topic, one.Files = topic, nil
		for i, f := range q.Files {
			one.Files = append(one.Files, f.forTopic(topic, indexes[i]))
		}
		return resolveExpanded(one)
	}
	common, err = resolve("")
	if err != nil {
		return nil, nil, err
	}
	own = map[string]*Result{}
	matched := len(named) == 0 || !slices.ContainsFunc(q.Files, (*File).onlyForItsTopics)
	topics = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(topics))),
		func(topic string) bool { return topic == "" })
	for _, topic := range topics {
		_, ok := named[topic]
		matched = matched || ok
		if ok || internalTopics[topic] != nil || topic == MetadataTopic {
			own[topic], err = resolve(topic)
			if err != nil {
				return nil, nil, err
			}
		}
	}
	if !matched {
		return nil, nil, &TopicError{Topic: summary(topics),
			Described: summary(slices.Sorted(maps.Keys(named)))}
	}
	for _, f := range q.Files {
		common.note(NoteTopics, f.name, slices.DeleteFunc(slices.Sorted(maps.Keys(f.topics)),
			func(topic string) bool { return topic == "" || own[topic] != nil })...)
	}
	return common, own, nil
}

// forTopic returns the file without other topics. index holds each topic's entry positions.
func (f *File) forTopic(topic string, index map[string][]int) *File {
	part := &File{name: f.name, skipped: f.skipped, nothingRead: f.nothingRead,
		version: f.version, isBrokerLog: f.isBrokerLog}
	if complete, ok := f.topics[topic]; ok {
		part.topics = map[string]bool{topic: complete}
	}
	positions := slices.Concat(index[""], index[topic])
	slices.Sort(positions)
	for _, n := range slices.Compact(positions) {
		part.entries = append(part.entries, f.entries[n])
	}
	return part
}
