package logscan

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"highwater/ops/pasted"
	"highwater/text/secret"
)

// Limits on what a report keeps.
const (
	maxUnrecognised = 1000
	maxQuoted       = 1000 // bytes of a line
)

// Location is a line of a log.
type Location struct {
	File string
	Line int
	Text string
}

// Finding is a kind of message, with its first occurrence.
type Finding struct {
	pasted.Found
	Location
	Count int
	// Weight is the kind's, or that of the most severe failure that it caused.
	Weight pasted.Weight
	// Operation is the key of what failed in the first occurrence, if the log says.
	Operation string
	// RootCause is the last exception of the first stack trace that came with this kind.
	RootCause string
	// Heading is the log line above the first occurrence if that is an exception, or else its text.
	Heading string
	// Related are the other kinds in the first occurrence's stack trace.
	Related []*pasted.Kind
	proven  []string
	ranked  []string // all possible causes, the likeliest first
	gaveUp  bool     // the log shows that no automatic retry handled the error
	wrapper bool     // its first message only says that something failed
	level   level    // the highest that it was logged at
	effects []string // the kinds of the messages that had this kind in their stack trace
}

// LikelyCauses are the causes that the log proves or, if there are none, all possible ones.
func (f *Finding) LikelyCauses() []string {
	if len(f.proven) > 0 {
		return f.proven
	}
	return f.ranked
}

// Unrecognised is a group of errors or exceptions that differ only in their numbers.
type Unrecognised struct {
	Location
	Count int
}

// Report summarises one or more logs.
type Report struct {
	Lines, Recognised int
	TextLines         int        // the lines that are not blank
	Findings          []*Finding // most severe first
	// Unrecognised lists the first groups and the latest one; UnrecognisedLines counts all lines.
	Unrecognised      []Unrecognised
	UnrecognisedLines int
	Skipped           []string // files that are not text
	Incomplete        []Incomplete
}

// Incomplete is a file that could not be read to its end.
type Incomplete struct {
	File  string `json:"file"`
	Error string `json:"error"`
}

// WorstError returns the most severe finding that was logged as an error, or nil.
func (r *Report) WorstError() *Finding {
	for _, f := range r.Findings {
		if f.level == levelError {
			return f
		}
	}
	return nil
}

// Scanner accumulates a Report.
type Scanner struct {
	reader   *pasted.Reader
	report   Report
	entry    []message
	findings map[findingKey]*Finding
	groups   map[string]int // indexes into report.Unrecognised, by text without digits
}

const metadataTopic = "__cluster_metadata"

// findingKey keeps trouble with the metadata log apart from the same trouble with a topic, which
// needs other advice.
type findingKey struct {
	kind          *pasted.Kind
	inMetadataLog bool
}

func keyOf(m *message, heading string) findingKey {
	namesLog := strings.Contains(m.Text, metadataTopic) ||
		m.exception && strings.Contains(heading, metadataTopic)
	return findingKey{kind: m.kind, inMetadataLog: namesLog && m.kind.Weight != pasted.Usual &&
		m.kind.ForRole(metadataTopic) != m.kind}
}

// sharedReader is built once, because that takes longer than reading a short text.
var sharedReader = sync.OnceValue(pasted.NewReader)

// ScanText reports on one plain text.
func ScanText(text string) (Report, error) {
	s := New()
	err := s.readLines("", strings.NewReader(text))
	return s.Report(), err
}

// New returns a scanner with an empty report.
func New() *Scanner {
	return &Scanner{reader: sharedReader(), findings: map[findingKey]*Finding{},
		groups: map[string]int{}}
}

// Report returns what has been read so far.
func (s *Scanner) Report() Report {
	slices.SortStableFunc(s.report.Findings, func(a, b *Finding) int {
		return cmp.Or(cmp.Compare(b.Weight, a.Weight), cmp.Compare(b.level, a.level),
			cmp.Compare(a.vagueness(), b.vagueness()), cmp.Compare(b.Count, a.Count))
	})
	putCausesFirst(s.report.Findings)
	return s.report
}

// vagueness puts a message that names its reason ahead of an equally severe one that does not.
func (f *Finding) vagueness() int {
	if f.wrapper && len(f.proven) == 0 {
		return 1
	}
	return 0
}

// putCausesFirst moves each finding ahead of an equally severe one that it caused.
func putCausesFirst(findings []*Finding) {
	for i, cause := range findings {
		effect := slices.IndexFunc(findings[:i], func(f *Finding) bool {
			return slices.Contains(cause.effects, f.Key) && f.Weight == cause.Weight
		})
		if effect >= 0 {
			copy(findings[effect+1:], findings[effect:i])
			findings[effect] = cause
		}
	}
}

// thrown matches the signs that an error ended a thread or was thrown to the application. The Java
// consumer throws its "Unexpected error" messages from poll or commit.
var thrown = regexp.MustCompile(`Exception in thread|ExecutionException|[Uu]ncaught exception|` +
	`Unhandled ?(exception|PromiseRejection)|panic: |FATA\[|CRITICAL|Traceback|` +
	`level=fatal|stopping container|` +
	`Unexpected error (in join group response|from SyncGroup|in heartbeat response|in commit)`)

func showsNoRetry(text string) bool { return pasted.IsFatal(text) || thrown.MatchString(text) }

// newFinding describes the first message of a kind.
func (s *Scanner) newFinding(m *message, hasTrace bool, entry []message) *Finding {
	f := &Finding{Location: m.Location, wrapper: m.wrapper}
	f.Found, _ = s.reader.Find(m.Text)
	f.Weight = f.Kind.Weight
	if m.exception {
		f.Kind = f.ForRole(entry[0].Text)
	}
	f.Text, f.Heading = quote(f.Text), quote(entry[0].Text)
	f.ranked = f.RankedCauses(f.Text)
	f.gaveUp = showsNoRetry(f.Heading + "\n" + f.Text)
	if f.Weight != pasted.Usual {
		f.Operation = s.reader.Operation(m.Text)
		if f.Operation == "" && m.exception {
			f.Operation = s.reader.Operation(entry[0].Text)
		}
	}
	for i, other := range entry {
		isOtherKind := other.kind != nil && other.kind != m.kind
		isInnerWrapper := other.wrapper && i != 0
		if hasTrace && isOtherKind && !isInnerWrapper && !slices.Contains(f.Related, other.kind) {
			f.Related = append(f.Related, other.kind)
		}
	}
	// A retry message names the error that is being retried, and a message may quote its exception.
	inner := f.Number("error")
	if at := strings.LastIndex(m.Text, "Exception: "); inner == "" && at >= 0 {
		if outer, _ := s.reader.Classify(m.Text[:at]); m.wrapper || outer == m.kind {
			inner = m.Text[at:]
		}
	}
	if _, last, ok := strings.Cut(m.Text, ", last error was "); ok { // librdkafka
		inner = last
	}
	if kind, _ := s.reader.Classify(inner); kind != nil && kind != m.kind &&
		!slices.Contains(f.Related, kind) {
		f.Related = append(f.Related, kind)
	}
	return f
}

func (s *Scanner) count(m *message, rootCause string, entry []message) {
	group := keyOf(m, entry[0].Text)
	f := s.findings[group]
	if f == nil {
		f = s.newFinding(m, rootCause != "", entry)
		s.findings[group] = f
		s.report.Findings = append(s.report.Findings, f)
	}
	f.Count++
	f.level = max(f.level, entry[0].level)
	s.report.Recognised++
	if f.Weight == pasted.Usual {
		return
	}
	if failure := &entry[0]; m.exception && failure.kind != nil && failure.kind != m.kind {
		key := failure.kind.Key
		if failure.wrapper {
			f.Weight = max(f.Weight, failure.kind.Weight)
		} else if failure.kind.Weight >= pasted.Stuck && !slices.Contains(f.effects, key) {
			f.effects = append(f.effects, key)
		}
	}
	if m.exception && !pointsToTrace(m.kind) {
		f.noteWrappers(entry)
	}
	if f.Weight < pasted.Stuck && pasted.IsFatal(m.Text) {
		f.Weight = pasted.Stuck
	}
	if f.RootCause == "" && rootCause != m.Text {
		f.RootCause = quote(rootCause)
	}
	cause := f.ProvenCause(cmp.Or(rootCause, m.Text))
	if cause != "" && !slices.Contains(f.proven, cause) {
		f.proven = append(f.proven, cause)
	}
}

// pointsToTrace reports whether a kind's likeliest cause is only "see the stack trace".
func pointsToTrace(k *pasted.Kind) bool { return slices.Index(k.Causes, "next-lines") == 0 }

// noteWrappers takes the messages that point to this exception for its effects.
func (f *Finding) noteWrappers(entry []message) {
	for _, m := range entry {
		if m.wrapper && pointsToTrace(m.kind) && !slices.Contains(f.effects, m.kind.Key) {
			f.effects = append(f.effects, m.kind.Key)
		}
	}
}

func (s *Scanner) countUnrecognised(at Location) {
	s.report.UnrecognisedLines++
	at.Text = quote(at.Text)
	key := strings.Map(func(r rune) rune {
		if '0' <= r && r <= '9' {
			return -1
		}
		return r
	}, at.Text)
	if i, ok := s.groups[key]; ok {
		s.report.Unrecognised[i].Count++
		return
	}
	kept := len(s.groups)
	if kept < maxUnrecognised {
		s.groups[key] = kept
	}
	s.report.Unrecognised = append(s.report.Unrecognised[:kept], Unrecognised{at, 1})
}

// quote returns a bounded copy of a line without its secrets, which does not keep the read buffer
// alive.
func quote(text string) string {
	text = secret.Remove(text)
	if len(text) > maxQuoted {
		return strings.ToValidUTF8(text[:maxQuoted], "") + "…"
	}
	return strings.Clone(text)
}
