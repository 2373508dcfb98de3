package layout

import "strings"

// kcatListing is the output of kcat -L while it is being read.
type kcatListing struct {
	// topic is the one whose partitions follow.
	topic string
	// whole is set by the heading of a listing of all topics.
	whole bool
	// announced is the number of topics that the listing states, and found how many followed.
	announced, found int
}

func (k kcatListing) incomplete() bool {
	return k.found > 0 && (!k.whole || k.found != k.announced)
}

// kcatLine reads a line of kcat -L, which has the live brokers but neither racks nor configs. Its
// "(controller)" marks an arbitrary broker under KRaft.
func (r *reader) kcatLine(text string) (recognised bool, err *Error) {
	words := strings.Fields(text)
	if len(words) < 2 {
		return false, nil
	}
	count, counted := number(words[0])
	id, numbered := number(strings.TrimSuffix(words[1], ","))
	switch {
	case strings.HasPrefix(text, "Metadata for "):
		r.kcat.whole = r.kcat.whole || strings.HasPrefix(text, "Metadata for all topics ")
	case counted && len(words) == 2 && words[1] == "brokers:":
	case counted && len(words) == 2 && words[1] == "topics:":
		r.kcat.announced += count
	case words[0] == "broker" && numbered && len(words) > 3 && words[2] == "at":
		r.listBroker(id, true)
	case words[0] == "topic" && len(words) > 4 && words[2] == "with" && words[4] == "partitions:":
		return true, r.kcatTopic(strings.Trim(words[1], `"`), words[3])
	case words[0] == "partition" && numbered:
		return true, r.kcatPartition(text)
	default:
		return false, nil
	}
	return true, nil
}

func (r *reader) kcatTopic(name, partitions string) *Error {
	if partitions == "0" { // an error follows, such as a missing permission
		r.kcat.topic, r.topicsMissing = "", true
		return nil
	}
	r.kcat.topic, r.configsMissing = name, true
	r.kcat.found++
	return r.record(fields{"Topic": name, "PartitionCount": partitions, "Configs": ""})
}

// kcatPartition reads "partition 0, leader 1, replicas: 1,2, isrs: 1,2", and skips an error that
// follows.
func (r *reader) kcatPartition(text string) *Error {
	if r.kcat.topic == "" {
		return refuse("layout.topic-missing")
	}
	names := map[string]string{"partition": "Partition", "leader": "Leader",
		"replicas:": "Replicas", "isrs:": "Isr"}
	record := fields{"Topic": r.kcat.topic}
	for part := range strings.SplitSeq(text, ", ") {
		label, value, _ := strings.Cut(part, " ")
		name, known := names[label]
		_, twice := record[name]
		switch {
		case twice:
			return refuse("layout.field-twice", "field", name)
		case known:
			record[name] = value
		case label != "Broker:" && label != "Local:":
			return refuse("layout.unknown-line", "text", excerpt(text))
		}
	}
	return r.record(record)
}
