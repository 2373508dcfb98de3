package kafkaconfig

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/log"
)

// The sources of assumed values.
const (
	SourceDefault  = "default"
	SourceInternal = "internal-topic"
	SourceGuess    = "guess"
)

// Setting is a resolved value. Source is FILE:LINE, "-set", or a Source constant if Assumed is set.
type Setting struct {
	Key     string `json:"key"`
	Value   string `json:"value"`
	Source  string `json:"source"`
	Assumed bool   `json:"assumed"`
	// BrokerKey is the broker config that supplied a topic's value.
	BrokerKey string `json:"brokerKey,omitempty"`
}

// The kinds of notes.
const (
	NoteUnknown      = "unknown-settings"
	NoteLines        = "skipped-lines"
	NoteTopics       = "other-topics"
	NoteOverridden   = "overridden"
	NoteSmallSegment = "small-segment"
	NoteVersion      = "version"
	NoteNewSetting   = "new-setting"
	NoteNoSettings   = "no-settings"
	NoteConverted    = "converted"
	NoteTopicOnly    = "topic-only"
)

// Note reports input that was not used as given.
type Note struct {
	Kind   string   `json:"kind"`
	Source string   `json:"source"`
	Items  []string `json:"items"`
}

// Summary lists the first items of the note and counts the rest.
func (n Note) Summary() string { return summary(n.Items) }

func summary(items []string) string {
	const shown = 8
	if len(items) <= shown {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s (+%d)", strings.Join(items[:shown], ", "), len(items)-shown)
}

// Result is the effective configuration of one topic.
type Result struct {
	Config log.Config
	// MapBytes is one cleaner thread's share of log.cleaner.dedupe.buffer.size.
	MapBytes int64
	Counts   Counts
	Notes    []Note
	// VersionSource is "-kafka" or the FILE:LINE that states the version, or "" if it is assumed.
	VersionSource string
	topic         string
	extra         []string
	settings      map[string]Setting
}

func (r *Result) note(kind, source string, items ...string) {
	i := slices.IndexFunc(r.Notes,
		func(n Note) bool { return n.Kind == kind && n.Source == source })
	if i >= 0 {
		r.Notes[i].Items = append(r.Notes[i].Items, items...)
	} else if len(items) > 0 {
		r.Notes = append(r.Notes, Note{Kind: kind, Source: source, Items: slices.Clone(items)})
	}
}

// Get returns a setting by its topic-level name, if it has one.
func (r *Result) Get(key string) Setting {
	if s, ok := r.settings[key]; ok {
		return s
	}
	value, ok := r.Config.Get(key)
	if !ok {
		value = brokerDefaults[key]
	}
	return Setting{Key: key, Value: value, Source: SourceDefault, Assumed: true}
}

// PolicyKnown reports whether cleanup.policy follows from the input or the topic's name.
func (r *Result) PolicyKnown() bool { return r.Get(keyPolicy).Source != SourceGuess }

// Use is a set of calculations that depend on settings.
type Use uint8

// The calculations. All of them depend on cleanup.policy.
const (
	Compaction Use = 1 << iota
	Rolling
	Retention
	Indexing
	Rewriting
	Tiering
)

var uses = []struct {
	use Use
	// keys are always listed, and optional ones only if they were set.
	keys, optional string
}{
	{Compaction, "min.cleanable.dirty.ratio min.compaction.lag.ms max.compaction.lag.ms " +
		keyCleaner + " " + keyBuffer, keyThreads},
	{Compaction, "", keyMaxDecompressed},
	{Rolling | Rewriting, keySegmentBytes, "internal.segment.bytes"},
	{Rolling, "segment.ms", ""},
	{Rewriting, "delete.retention.ms segment.index.bytes producer.id.expiration.ms", ""},
	{Indexing | Rewriting, "index.interval.bytes", ""},
	{Retention, "retention.ms retention.bytes", ""},
	{Retention | Tiering, "remote.storage.enable", keyRemoteSystem},
}

// Used lists the settings on which some calculations depend, and the names of the other settings
// that were given.
func (r *Result) Used(use Use) (used []Setting, others []string) {
	keys := []string{keyPolicy}
	for _, u := range uses {
		if u.use&use == 0 {
			continue
		}
		keys = append(keys, strings.Fields(u.keys)...)
		if _, ok := r.settings[u.optional]; ok {
			keys = append(keys, u.optional)
		}
	}
	if use&Retention != 0 && r.Config.Tiered() {
		keys = append(keys, "local.retention.ms", "local.retention.bytes",
			"remote.log.copy.disable")
	}
	if r.topic == MetadataTopic && use&Rolling != 0 {
		keys = []string{"metadata.max.retention.ms", "metadata.max.retention.bytes"}
	}
	for _, key := range keys {
		used = append(used, r.Get(key))
	}
	for _, key := range knownKeys {
		if s, ok := r.settings[key]; ok && !s.Assumed && !slices.Contains(keys, key) {
			others = append(others, key)
		}
	}
	return used, others
}
