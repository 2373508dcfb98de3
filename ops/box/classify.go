package box

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/delivery"
	"highwater/explain/forecast"
	"highwater/ops/kafkaconfig"
	"highwater/ops/pastedtopic"
	"highwater/ops/symptom"
	"highwater/text/rank"
	"highwater/viz/form"
)

// BytesMax is the size of the longest text. web/js/box.js has it too.
const BytesMax = 256 << 10

// questionWordsMax is as many words as the search takes.
const questionWordsMax = 50

var (
	// quotation matches Markdown's marks before a quoted line.
	quotation = regexp.MustCompile(`(?m)^(> ?)+`)
	// brokerName and brokerSign match what is about a broker, but has no field in a form.
	brokerName = regexp.MustCompile(`^(kafka\.(cfg\.)?)?((advertised.)?listeners|` +
		`(broker|node).id|log.dirs?|num.partitions|` +
		`log.flush.+|(delete.topic|auto.create.topics).enable)$`)
	brokerSign = regexp.MustCompile(`(?m)kafka-topics.* --delete\b|GetOffsetShell +-|` +
		`kafka-(get-offsets|delete-records)\S* +-|\b\d{20}\.log$`)
	// replicationName and replicationSign do so for replicas.
	replicationName = regexp.MustCompile(`replica\.(fetch|lag)|transaction\.state\.log`)
	replicationSign = regexp.MustCompile(
		`kafka-reassign-partitions\S* +-|"partition": ?\d+,\s*"replicas"`)
	compactedTopic = regexp.MustCompile(`(?i)(^|\b(my|our|the|on a|in a|have a) |^a )` +
		`compacted topic\b|топик\pL* с компакцией`)
	storageProperty = regexp.MustCompile(
		`(^|\s)(segment|retention|m(in|ax)\.compaction)\.[a-z.]+ ?=`)
	anyName = regexp.MustCompile(`\w[._-]\w`)
)

// reading is what each kind's reader makes of one text.
type reading struct {
	step
	text string
	ownWords
	heard   symptom.Complaint
	scanned *kafkaconfig.Text
	log     *logReading
	cluster cluster
	found   map[Kind]error
	// settings counts the modelled ones.
	settings map[Kind]int
	// isRejected is set if a broker refuses the topic's settings.
	isRejected bool
}

func (r *reading) has(kind Kind) bool {
	problem, found := r.found[kind]
	return found && problem == nil
}

func (b *Box) read(text string) (*reading, error) {
	if len(text) > BytesMax {
		return nil, refuse("page.box-too-long")
	}
	text = afterDiff(quotation.ReplaceAllString(lesson.NormalizePaste([]byte(text)), ""))
	if strings.TrimSpace(text) == "" || strings.Contains(text, "\x00") {
		return nil, refuse("box.unknown")
	}
	r := &reading{text: text, ownWords: wordsOf(text), found: map[Kind]error{},
		settings: map[Kind]int{},
		step:     step{topic: b.topic, entries: map[Kind][]forecast.Entry{}}}
	r.heard = symptom.Hear(r.sentences)
	var err error
	r.scanned, err = kafkaconfig.Scan([]byte(text + r.impliedPolicy()))
	if err != nil {
		return nil, err
	}
	r.log, err = readLog(text)
	if err != nil {
		return nil, err
	}
	if len(r.log.Findings) > 0 {
		r.found[Log] = nil
	}
	if b.cluster.takes(text) {
		r.cluster, r.found[Layout] = b.cluster.with(text)
	}
	r.readConfigs(Mirror, pastedtopic.Mirror)
	if !r.has(Mirror) { // its producer has Connect's defaults
		r.readConfigs(Producer, pastedtopic.Producer)
	}
	r.entries[Producer] = append(r.entries[Producer],
		pastedtopic.ClusterOfProducer(r.scanned).Listed()...)
	r.readTopics()
	r.readConsumer()
	r.readBroker()
	return r, r.shareAcks()
}

// impliedPolicy is the line that "my compacted topic" stands for, beside other configs of a topic.
func (r *reading) impliedPolicy() string {
	if slices.ContainsFunc(r.sentences, compactedTopic.MatchString) &&
		storageProperty.MatchString(r.text) &&
		!strings.Contains(strings.ToLower(r.text), "policy") {
		return "\ncleanup.policy=compact"
	}
	return ""
}

// shareAcks makes the failure table answer for the producer that was pasted with it.
func (r *reading) shareAcks() error {
	for _, e := range r.entries[Producer] {
		if e.Name == delivery.Acks && r.has(Layout) {
			return r.cluster.set(acksField, e.Text)
		}
	}
	return nil
}

// hasMessages reports whether the text has lines of a log, which name groups and brokers too.
func (r *reading) hasMessages() bool { return len(r.log.Findings)+r.log.UnrecognisedLines > 0 }

func (r *reading) readConsumer() {
	client, isConsumer := r.scanned.ConsumerClient()
	named := form.Paste{Entries: []forecast.Entry{{Name: delivery.Client, Text: client}}}
	hasClient := symptom.KnowsConsumer(client)
	isConfig := hasClient || !r.hasMessages() || r.has(Producer)
	if r.readStated(Consumer, symptom.Consumer) || isConsumer && isConfig {
		r.found[Consumer] = nil
		if hasClient {
			r.entries[Consumer] = append(r.entries[Consumer], named.Listed()...)
		}
	}
}

func (r *reading) readBroker() {
	isStated := r.readStated(Replication, symptom.Replication)
	isSigned := r.scanned.Sets(replicationName) || r.scanned.Matches(replicationSign)
	if !isStated && isSigned && !r.hasMessages() {
		r.settings[Replication] = 1
	}
	if r.settings[Replication] > 0 && !r.has(Layout) && !r.has(Mirror) {
		r.found[Replication] = nil
	}
	_, hasTopic := r.found[Topic]
	isOther := r.hasMessages() || r.settings[Producer] > 0 || r.has(Mirror) || r.has(Layout)
	isBroker := r.has(Replication) || r.scanned.Sets(brokerName) || r.scanned.Matches(brokerSign)
	if !hasTopic && !isOther && isBroker {
		r.found[Topic], r.found[Replication] = nil, nil // a broker has storage by default too
	}
}

// readStated reports whether the text has a value for some field of a form.
func (r *reading) readStated(kind Kind, values symptom.Stated) bool {
	r.keep(kind, pastedtopic.Stated(r.scanned, values.Configs(), values))
	return r.settings[kind] > 0
}

// readConfigs tries a reader, whose error says that the text is of another kind.
func (r *reading) readConfigs(kind Kind, read func(*kafkaconfig.Text) (form.Paste, error)) {
	if p, err := read(r.scanned); err == nil {
		r.keep(kind, p)
		r.found[kind] = nil
	} else if _, unreadable := errors.AsType[*forecast.Error](err); unreadable {
		r.found[kind] = err
	}
}

func (r *reading) keep(kind Kind, p form.Paste) {
	r.entries[kind] = p.Listed()
	r.settings[kind] = len(p.Entries)
}

func (r *reading) readTopics() {
	topics := pastedtopic.TopicsOf(r.scanned)
	var err error
	names := topics.Names()
	if len(names) == 0 {
		names = []string{""}
	}
	for _, name := range names {
		var p form.Paste
		p, err = topics.Paste(name)
		if !errors.Is(err, pastedtopic.ErrNoStorage) {
			r.found[Topic] = err
			r.settings[Topic] = len(slices.DeleteFunc(slices.Concat(p.Entries, p.Inherited),
				func(e forecast.Entry) bool {
					return e.Name == forecast.Partitions || e.Name == forecast.Replicas
				}))
			r.isRejected = topics.Rejects(name)
			break
		}
	}
	if err == nil {
		r.topics = &topics
	}
}

// isShortLine reports whether the text is one line that the search takes.
func (r *reading) isShortLine() bool {
	text := strings.TrimSpace(r.text)
	return len(rank.Words(text)) <= questionWordsMax && !strings.Contains(text, "\n")
}

// isQuestion reports whether the text is one short question, which may name a setting.
func (r *reading) isQuestion() bool {
	return r.isShortLine() && strings.HasSuffix(strings.TrimSpace(r.text), "?") && !r.has(Log)
}

// classify prefers an error in a log to the configs around it, and those to a routine message.
func (r *reading) classify() (Kind, error) {
	text := strings.TrimSpace(r.text)
	isShort := len(strings.Fields(text)) <= questionWordsMax
	isLine := !strings.Contains(text, "\n")
	if i := slices.IndexFunc(kinds, r.claims); i >= 0 {
		return kinds[i], nil
	}
	switch problem := cmp.Or(r.found[Layout], r.found[Producer], r.found[Topic]); {
	case r.isQuestion():
	case problem != nil:
		return "", problem
	case r.log.UnrecognisedLines > 0:
		return "", refuse("box.no-log")
	case r.has(Log):
		return Log, nil
	case !isLine && r.scanned.Sets(anyName):
		return "", refuse("box.other-settings")
	case !isShort || !isLine && strings.ContainsAny(text, "={};"):
		return "", refuse("box.unknown")
	}
	return Question, nil
}

func (r *reading) claims(kind Kind) bool {
	switch {
	case !r.has(kind):
		return false
	case kind == Log:
		return r.log.isTrouble()
	case kind == Topic: // a count of partitions alone is not about storage
		return r.settings[Topic] > 0 || r.isRejected ||
			r.settings[Replication]+r.settings[Consumer] == 0
	case kind == Consumer: // a worker of Connect has a group too
		return !r.has(Replication) || r.settings[Consumer] >= r.settings[Replication]
	case kind == Producer: // people put a stray acks into a broker's file
		return r.settings[Producer] >=
			max(r.settings[Topic], r.settings[Consumer], min(r.settings[Replication], 1))
	}
	return true
}
