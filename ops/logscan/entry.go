package logscan

import (
	"slices"

	"highwater/ops/pasted"
)

// A line may have been wrapped if it is about as wide as a terminal or an email.
const (
	minWrapWidth = 20
	maxWrapWidth = 200
	maxJoined    = 1000
	maxEntrySize = 64 // messages
)

// message is a log line or an exception, with its wrapped lines joined.
type message struct {
	Location
	level     level
	kind      *pasted.Kind
	wrapper   bool
	exception bool
	lastWidth int // of its last line; 0 once nothing can continue it
}

// addLine adds a line to the current entry (a log line and its exceptions) or starts the next.
func (s *Scanner) addLine(at Location) {
	m := message{Location: at, level: levelOf(at.Text), lastWidth: len(at.Text)}
	if m.level == levelNone && (at.Text == "" || s.isStackFrame(at.Text)) {
		s.endMessage()
		return
	}
	m.kind, m.wrapper = s.reader.Classify(at.Text)
	m.exception = m.level == levelNone && isException(at.Text)
	if m.level == levelNone && !m.exception && m.kind == nil && isSetting(at.Text) {
		s.endMessage()
		return
	}
	if m.level == levelNone && !m.exception && s.joinWrapped(&m) {
		return
	}
	if m.exception && s.joinExpected(&m) {
		return
	}
	if m.level != levelNone || len(s.entry) == maxEntrySize || s.startsAnotherTrace(&m) {
		s.endEntry()
	}
	s.entry = append(s.entry, m)
}

// endMessage keeps later lines from being joined to the last message.
func (s *Scanner) endMessage() {
	if len(s.entry) > 0 {
		s.entry[len(s.entry)-1].lastWidth = 0
	}
}

// joinWrapped appends a line to the previous message, unless it is a message in its own right.
func (s *Scanner) joinWrapped(next *message) bool {
	if len(s.entry) == 0 {
		return false
	}
	last := &s.entry[len(s.entry)-1]
	if last.lastWidth < minWrapWidth || last.lastWidth > maxWrapWidth ||
		len(last.Text)+len(next.Text) > maxJoined {
		return false
	}
	text := last.Text + " " + next.Text
	kind, wrapper := s.reader.Classify(text)
	if kind == nil { // a terminal wraps in the middle of a word
		kind, wrapper = s.reader.Classify(last.Text + next.Text)
		if kind != nil {
			text = last.Text + next.Text
		}
	}
	if next.kind != nil && !next.wrapper && (kind == next.kind || kind == last.kind) {
		return false
	}
	last.Text, last.kind, last.wrapper, last.lastWidth = text, kind, wrapper, next.lastWidth
	return true
}

// joinExpected appends an exception to its log line if only together they make a routine message.
func (s *Scanner) joinExpected(exception *message) bool {
	if len(s.entry) != 1 || !s.entry[0].wrapper || exception.namesTrouble() {
		return false
	}
	heading := &s.entry[0]
	text := heading.Text + " " + exception.Text
	kind, wrapper := s.reader.Classify(text)
	if kind == nil || wrapper || kind == exception.kind || kind.Weight != pasted.Usual {
		return false
	}
	heading.Text, heading.kind, heading.wrapper = text, kind, false
	s.report.Recognised++
	s.endMessage()
	return true
}

// startsAnotherTrace reports whether an exception is unrelated to the one already in the entry.
func (s *Scanner) startsAnotherTrace(m *message) bool {
	return m.exception && !isCause(m.Text) &&
		slices.ContainsFunc(s.entry, func(m message) bool { return m.exception })
}

// endEntry counts the messages of an entry. A wrapper gives way to a recognised cause.
func (s *Scanner) endEntry() {
	entry := s.entry
	s.entry = s.entry[:0]
	explained, rootCause := false, ""
	for i := range entry {
		m := &entry[i]
		explained = explained || m.namesTrouble()
		if m.exception && i > 0 {
			rootCause = m.Text
		}
	}
	for i := range entry {
		switch m := &entry[i]; {
		case m.kind != nil && !(m.wrapper && explained):
			s.count(m, rootCause, entry)
		case m.kind != nil, i == 0 && m.level == levelError && hasKnownTrace(entry):
			s.report.Recognised++
		case m.level == levelError, m.exception && !explained:
			s.countUnrecognised(m.Location)
		}
	}
}

func (m *message) namesTrouble() bool {
	return m.kind != nil && !m.wrapper && m.kind.Weight != pasted.Usual
}

// hasKnownTrace reports whether a stack trace directly follows the log line and explains it.
func hasKnownTrace(entry []message) bool {
	return len(entry) > 1 && entry[1].exception && entry[1].Line <= entry[0].Line+1 &&
		slices.ContainsFunc(entry, func(m message) bool { return m.exception && m.namesTrouble() })
}
