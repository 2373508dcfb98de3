package layout

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/text/secret"
)

// File is pasted text, or the content of a file. Name appears in errors and may be empty.
type File struct {
	Name string
	Data []byte
}

// position is a line of a file.
type position struct {
	file string
	line int
}

func (at position) blame(err *Error) *Error {
	err.File, err.Line = at.file, at.line
	return err
}

// reader collects the lines of all files.
type reader struct {
	fileState
	evidence
	topics     []*listedTopic
	byName     map[string]*listedTopic
	partitions int
	racks      map[int]string
	// running has every node with a replica or a rack, and whether anything shows that it runs.
	running map[int]bool
	// hosts are the brokers that have a replica, and listed those that a tool lists as brokers.
	hosts, listed map[int]bool
	// unresponsive are the brokers that a tool could not reach, or lists as fenced.
	unresponsive map[int]bool
	quorum       listedQuorum
	kcat         kcatListing
}

// fileState is what a line means for the following lines of its file.
type fileState struct {
	at position
	// inEndpoints is set below the heading of kafka-cluster list-endpoints.
	inEndpoints bool
	// inCommand is set while a shell command continues on the next line.
	inCommand bool
	command   topicsCommand
}

// UnknownMinISR tells Read that the user has not stated the brokers' min.insync.replicas.
const UnknownMinISR = 0

// Read reads the output of kafka-topics --describe or kcat -L and, anywhere among it, the brokers'
// racks and the controllers. brokerMinISR applies to topics that show no min.insync.replicas.
func Read(brokerMinISR int, files ...File) (*Layout, error) {
	if brokerMinISR < UnknownMinISR || brokerMinISR > replicasMax {
		return nil, refuse("layout.range-min-isr", "most", replicasMax)
	}
	r := newReader()
	r.minISRGiven = brokerMinISR != UnknownMinISR
	size := 0
	for _, file := range files {
		r.fileState = fileState{at: position{file: file.Name}}
		size += len(file.Data)
		if size > BytesMax {
			return nil, r.at.blame(refuse("layout.limit-bytes", "most", BytesMax>>20))
		}
		for text := range strings.SplitSeq(lesson.NormalizePaste(file.Data), "\n") {
			r.at.line++
			if err := cmp.Or(r.line(text), r.checkLimits()); err != nil {
				return nil, r.at.blame(err)
			}
		}
	}
	return r.layout(max(brokerMinISR, 1))
}

func newReader() *reader {
	return &reader{byName: map[string]*listedTopic{}, racks: map[int]string{},
		running: map[int]bool{}, hosts: map[int]bool{}, listed: map[int]bool{},
		unresponsive: map[int]bool{},
		quorum:       listedQuorum{listed: map[int]bool{}, caughtUp: map[int]int64{}}}
}

// Subject is what a file is about.
type Subject int

// The subjects. Subjects is their number.
const (
	aboutTopics Subject = iota
	aboutBrokers
	aboutControllers
	aboutTypedRacks
	Subjects
)

// Subject lets a dialog replace a file by a newer one about the same thing. A file with an error
// is about what its earlier lines were, or else about topics; Read reports the error.
func (f File) Subject() Subject {
	r := newReader()
	for text := range strings.SplitSeq(lesson.NormalizePaste(f.Data), "\n") {
		if cmp.Or(r.line(text), r.checkLimits()) != nil || len(r.topics) > 0 {
			break
		}
	}
	switch {
	case len(r.topics) > 0:
		return aboutTopics
	case len(r.listed) > 0:
		return aboutBrokers
	case len(r.quorum.voters)+len(r.quorum.listed) > 0:
		return aboutControllers
	case len(r.racks) > 0:
		return aboutTypedRacks
	}
	return aboutTopics
}

func (r *reader) line(text string) *Error {
	text = strings.TrimSpace(strings.ReplaceAll(withoutColours(text), "\ufeff", ""))
	if heading, failed := hostHeading(text); heading {
		r.topicsMissing = r.topicsMissing || failed
		return nil
	}
	whole := text
	text = withoutHost(text)
	continued := r.inCommand
	r.inCommand = false
	switch {
	case text == "":
		return nil
	case isLogNoise(text) && !runsTool(text):
		r.topicsMissing = r.topicsMissing || reportsFailure(text)
		return nil
	case isDescription(text):
		r.inEndpoints = false
		return r.description(text)
	}
	plain := strings.Join(strings.Fields(withoutLabel(text)), " ")
	for _, format := range []func(string) (bool, *Error){r.rackLine, r.quorumLine, r.kcatLine} {
		if plain == "" {
			break
		}
		recognised, err := format(plain)
		if recognised {
			return err
		}
	}
	if continued || isShell(text) {
		r.inCommand = strings.ContainsAny(text[len(text)-1:], "\\`^")
		r.shellLine(text, continued)
		return nil
	}
	if format := otherFormat(plain); format != "" {
		return refuse("layout.other-format", "format", format)
	}
	return refuse("layout.unknown-line", "text", excerpt(whole))
}

func (r *reader) checkLimits() *Error {
	switch {
	case r.partitions > partitionsMax:
		return refuse("layout.limit-partitions", "most", partitionsMax)
	case len(r.topics) > topicsMax:
		return refuse("layout.limit-topics", "most", topicsMax)
	case max(len(r.running), len(r.quorum.listed), len(r.quorum.voters)) > brokersMax:
		return refuse("layout.limit-brokers", "most", brokersMax)
	}
	return nil
}

// layout checks that nothing is missing, and fills in what has to be assumed.
func (r *reader) layout(brokerMinISR int) (*Layout, error) {
	if len(r.topics) == 0 {
		return nil, refuse("layout.no-topics")
	}
	l := &Layout{evidence: r.evidence}
	l.evidence.topicsMissing = r.topicsMissing || r.kcat.incomplete()
	r.addBrokers(l)
	r.addControllers(l)
	for _, listed := range r.topics {
		t := listed.Topic
		if listed.count > 0 && listed.count != len(listed.byNumber) {
			return nil, listed.at.blame(refuse("layout.incomplete", "topic", t.Name,
				"count", listed.count, "found", len(listed.byNumber)))
		}
		for _, n := range slices.Sorted(maps.Keys(listed.byNumber)) {
			t.Partitions = append(t.Partitions, listed.byNumber[n])
		}
		t.Partial = listed.count == 0
		l.evidence.configsMissing = l.evidence.configsMissing || t.Partial
		if t.MinISR == 0 {
			t.MinISR, t.AssumedMinISR = max(brokerMinISR, listed.leastMinISR), true
		}
		l.Topics = append(l.Topics, t)
	}
	l.assumeInternalTopics(brokerMinISR)
	return l, nil
}

// addBrokers lists the brokers. An ID that has only a typed rack is a controller, or a broker
// without replicas. If a replica's broker has no rack, it is more likely a mistake.
func (r *reader) addBrokers(l *Layout) {
	nodes := slices.Sorted(maps.Keys(r.running))
	rackMissing := slices.ContainsFunc(nodes, func(id int) bool {
		return r.hosts[id] && r.running[id] && r.racks[id] == ""
	})
	for _, id := range nodes {
		typedOnly := !r.hosts[id] && !r.listed[id]
		switch {
		case typedOnly && slices.Contains(r.quorum.members(), id):
		case typedOnly && rackMissing:
			l.evidence.strayRacks = append(l.evidence.strayRacks, id)
		default:
			stopped := (r.hosts[id] || r.unresponsive[id]) && !r.running[id]
			l.Brokers = append(l.Brokers, Broker{ID: id, Rack: r.racks[id], Down: stopped})
			if r.unresponsive[id] && !stopped {
				l.evidence.silent = append(l.evidence.silent, id)
			}
		}
	}
}

// number reads a Java int that is not negative.
func number(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 31)
	return int(n), err == nil
}

// excerpt is the start of the user's text, for an error message.
func excerpt(text string) string {
	text = secret.Quote(text)
	const most = 60
	runes := []rune(strings.Join(strings.Fields(text[:min(len(text), 8*most)]), " "))
	if len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return string(runes)
}
