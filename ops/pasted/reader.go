package pasted

import (
	"cmp"
	"strings"
)

// Reader recognises lines.
type Reader struct {
	catalog *catalog
	kinds   []*Kind // one per rule
	index   literalIndex
}

// NewReader returns a reader that knows all kinds.
func NewReader() *Reader {
	r := &Reader{catalog: loadCatalog()}
	for id, rule := range r.catalog.rules {
		r.kinds = append(r.kinds, r.catalog.kind(rule.key))
		r.index.add(id, rule.pattern)
	}
	return r
}

// Find recognises a line. ok is false if no pattern matches.
func (r *Reader) Find(line string) (f Found, ok bool) {
	f.Kind, _ = r.Classify(line)
	if f.Kind == nil {
		return f, false
	}
	// An error name has no values, but the message around it may.
	for _, id := range r.index.candidates(nil, line) {
		if rule := r.catalog.rules[id]; f.Numbers == nil &&
			(r.kinds[id] == f.Kind || rule.rank >= rankSymptom) {
			first, _, _ := strings.Cut(rule.pattern, conjunction)
			f.Numbers, _ = match(first, line)
		}
	}
	f.Numbers, f.Kind = placed(f.Numbers, line), f.varied(line).ForRole(line)
	return f, true
}

// Classify returns the kind of a line, or nil. A wrapper only reports that something failed, and
// an exception after it may give the reason.
func (r *Reader) Classify(line string) (kind *Kind, wrapper bool) {
	kind, wrapper = r.bestMatch(line)
	if kind == nil || wrapper {
		if name, ok := r.catalog.errorNames[errorCode(line)]; ok {
			kind, wrapper = r.bestMatch(name)
		}
	}
	if kind != nil {
		if key := forConsumer(kind.Key, line); key != kind.Key {
			kind = r.catalog.kind(key)
		}
	}
	return kind, wrapper
}

// bestMatch returns the kind of the first rule that matches. Another spelling of an error name
// counts only alone, next to a Kafka term or inside a known wrapper.
func (r *Reader) bestMatch(line string) (kind *Kind, wrapper bool) {
	var buffer [16]int
	var spelled *Kind
	for _, id := range r.index.candidates(buffer[:0], line) {
		rule := &r.catalog.rules[id]
		switch {
		case !rule.matches(line):
		case rule.derived && strings.TrimSpace(line) != rule.pattern && !mentionsKafka(line):
			spelled = cmp.Or(spelled, r.kinds[id])
		case spelled != nil:
			return spelled, false
		default:
			return r.kinds[id], rule.rank >= rankSymptom
		}
	}
	return nil, false
}

func (r *rule) matches(line string) bool {
	if r.rank == rankError && !strings.Contains(r.pattern, " ") {
		return containsName(line, r.pattern)
	}
	var last string
	for part := range strings.SplitSeq(r.pattern, conjunction) {
		if _, ok := match(part, line); !ok {
			return false
		}
		last = part
	}
	return !r.ending || strings.HasSuffix(strings.TrimSpace(line), last)
}

// containsName reports whether the line has an error name that is not part of a longer one.
// Constants such as RD_KAFKA_RESP_ERR_NOT_COORDINATOR count.
func containsName(line, name string) bool {
	for {
		before, after, found := strings.Cut(line, name)
		if !found {
			return false
		}
		starts := before == "" || !isNameByte(before[len(before)-1]) ||
			strings.HasSuffix(before, "ERR_")
		if starts && (after == "" || !isNameByte(after[0])) {
			return true
		}
		line = after
	}
}

func isNameByte(b byte) bool { return b == '_' || 'a' <= b|0x20 && b|0x20 <= 'z' }
