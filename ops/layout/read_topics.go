package layout

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"highwater/core/configvalue"
)

// listedTopic is a topic while its lines are being read.
type listedTopic struct {
	Topic
	// count is the PartitionCount in the topic's heading, and at its line. Filters such as
	// --under-replicated-partitions print no heading.
	count    int
	at       position
	byNumber map[int]Partition
	// leastMinISR is the lowest min.insync.replicas that its partitions' lines allow.
	leastMinISR int
}

// fields are the values of one topic heading or partition, by name.
type fields map[string]string

func isDescription(text string) bool { return strings.HasPrefix(withoutLabel(text), "Topic:") }

// withoutLabel removes what a quotation or docker compose puts before each line: "> ", "kafka | ".
func withoutLabel(text string) string {
	if label, rest, ok := strings.Cut(text, "| "); ok && len(strings.Fields(label)) == 1 {
		text = rest
	}
	return strings.TrimLeft(text, "> \t")
}

// description reads "Name: value" pairs. Old versions print no space after the colon. Every
// "Topic:" starts a record, so text that has lost its line breaks is read too.
func (r *reader) description(text string) *Error {
	var record fields
	var name, qualifier string
	var value strings.Builder
	endField := func() {
		if record != nil {
			record[name] = value.String()
		}
		value.Reset()
	}
	for word := range strings.FieldsSeq(withoutLabel(text)) {
		key, rest, isField := strings.Cut(word, ":")
		if name != "Topic" && (word == "Adding" || word == "Removing") {
			qualifier = word + " "
			continue
		}
		if !isField || key == "" || strings.TrimFunc(key, unicode.IsLetter) != "" ||
			strings.Contains(key, "=") {
			if value.Len() > 0 {
				value.WriteByte(' ')
			}
			value.WriteString(word)
			continue
		}
		endField()
		if key == "Topic" {
			if err := r.record(record); err != nil {
				return err
			}
			record = fields{}
		}
		name, qualifier = qualifier+key, ""
		if _, twice := record[name]; twice {
			return refuse("layout.field-twice", "field", excerpt(name))
		}
		value.WriteString(rest)
	}
	endField()
	return r.record(record)
}

func (f fields) require(names ...string) *Error {
	for _, name := range names {
		if _, ok := f[name]; !ok {
			return refuse("layout.field-missing", "field", name)
		}
	}
	return nil
}

func (f fields) invalid(name string) *Error {
	return refuse("layout.field-invalid", "field", name, "text", excerpt(f[name]))
}

func (r *reader) record(f fields) *Error {
	if f == nil {
		return nil
	}
	name := f["Topic"]
	if name == "" || len(name) > 249 || strings.ContainsFunc(name, illegalInName) {
		return f.invalid("Topic")
	}
	t := r.byName[name]
	if t == nil {
		t = &listedTopic{Topic: Topic{Name: name}, byNumber: map[int]Partition{}}
		r.byName[name], r.topics = t, append(r.topics, t)
	}
	if _, heading := f["PartitionCount"]; heading {
		return cmp.Or(r.heading(t, f), r.checkLimits())
	}
	return cmp.Or(r.partition(t, f), r.checkLimits())
}

func illegalInName(r rune) bool {
	return r > unicode.MaxASCII ||
		!unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("._-", r)
}

func (r *reader) heading(t *listedTopic, f fields) *Error {
	count, ok := number(f["PartitionCount"])
	switch {
	case !ok || count == 0:
		return f.invalid("PartitionCount")
	case t.count > 0:
		return refuse("layout.topic-twice", "topic", t.Name, "first", t.at.line)
	}
	t.count, t.at = count, r.at
	for config := range strings.SplitSeq(f["Configs"], ",") {
		name, value, _ := strings.Cut(config, "=")
		name, value = strings.TrimSpace(name), strings.TrimSpace(value)
		switch name {
		case "min.insync.replicas":
			t.MinISR, ok = number(value)
			ok = ok && t.MinISR > 0 && t.MinISR <= brokersMax
		case "unclean.leader.election.enable":
			t.Unclean, ok = configvalue.Bool(value)
		}
		if !ok {
			return fields{name: value}.invalid(name)
		}
	}
	t.setConfigs(splitConfigs(f["Configs"]))
	return f.require("Configs")
}

func (r *reader) partition(t *listedTopic, f fields) *Error {
	if err := f.require("Partition", "Leader", "Replicas", "Isr"); err != nil {
		return err
	}
	n, ok := number(f["Partition"])
	if !ok || t.count > 0 && n >= t.count {
		return f.invalid("Partition")
	}
	if _, twice := t.byNumber[n]; twice {
		return refuse("layout.partition-twice", "topic", t.Name, "partition", n)
	}
	p, err := f.replicas()
	if err != nil {
		return err
	}
	offline, err := f.brokers("Offline")
	if err != nil {
		return err
	}
	p.Number = n
	t.byNumber[n] = p
	t.leastMinISR = max(t.leastMinISR, r.command.leastMinISR(&p))
	r.partitions++
	for _, id := range p.Replicas {
		r.hosts[id] = true
		// The last member of an ISR stays in it while it is down.
		isInLiveISR := p.Leader != noLeader && slices.Contains(p.ISR, id)
		isLiveObserver := slices.Contains(p.Observers, id) && !slices.Contains(offline, id)
		r.running[id] = r.running[id] || slices.Contains(p.Joining, id) || isLiveObserver ||
			isInLiveISR
	}
	return nil
}

func (f fields) replicas() (p Partition, err *Error) {
	for _, list := range []struct {
		name string
		to   *[]int
	}{{"Replicas", &p.Replicas}, {"Isr", &p.ISR}, {"Elr", &p.ELR},
		{"Adding Replicas", &p.Joining}, {"Observers", &p.Observers},
		{"LiveObservers", &p.Observers}} {
		ids, err := f.brokers(list.name)
		if err != nil {
			return p, err
		}
		if list.name == "Elr" { // it keeps brokers that a reassignment has removed
			ids = without(ids, without(ids, p.Replicas))
		}
		*list.to = append(*list.to, ids...)
		for _, id := range ids {
			if !slices.Contains(p.Replicas, id) {
				return p, refuse("layout.not-a-replica", "field", list.name, "broker", id)
			}
		}
	}
	leader, ok := number(f["Leader"])
	switch {
	case len(p.Replicas) == 0:
		return p, f.invalid("Replicas")
	case f["Leader"] == "none" || f["Leader"] == "-1":
		leader = noLeader
	case !ok:
		return p, f.invalid("Leader")
	case !slices.Contains(p.ISR, leader):
		return p, refuse("layout.leader-not-in-isr", "broker", leader)
	}
	p.Leader = leader
	return p, nil
}

// brokers reads a list of IDs, which may be empty or absent.
func (f fields) brokers(name string) (ids []int, err *Error) {
	if f[name] == "" || f[name] == "N/A" {
		return nil, nil
	}
	for text := range strings.SplitSeq(f[name], ",") {
		id, ok := number(strings.TrimSpace(text))
		if !ok || slices.Contains(ids, id) {
			return nil, f.invalid(name)
		}
		ids = append(ids, id)
		if len(ids) > replicasMax {
			return nil, refuse("layout.limit-replicas", "most", replicasMax)
		}
	}
	return ids, nil
}
