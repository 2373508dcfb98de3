package kafkaconfig

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/core/log"
)

// Request is everything that is known about a topic's configuration.
type Request struct {
	// Topic may be empty if the files describe at most one topic.
	Topic string
	// Version is a Kafka release; the default is the one in a broker's log, or else 4.2.
	Version string
	Files   []*File
	// Saved holds the topic's settings as `audit -o` saved them, in a file named SavedName. They
	// lose to Overrides and to what Files say about the topic, but not to a broker's defaults.
	Saved []byte
	// Overrides are KEY=VALUE pairs that take precedence over all files.
	Overrides []string
	// GuessCompact assumes cleanup.policy=compact if nothing indicates the policy.
	GuessCompact bool
	// Extra names more broker configs to resolve. The caller validates their values.
	Extra []string
}

// TopicError says that the files describe only other topics.
type TopicError struct{ Topic, Described string }

// Error names the topics.
func (e *TopicError) Error() string {
	if e.Topic == "" {
		return "the settings describe several topics: " + e.Described
	}
	return fmt.Sprintf("the settings describe another topic (%s), not %s", e.Described, e.Topic)
}

var partitionName = regexp.MustCompile(`^(.+)-\d+(\.\w+-(delete|future|stray)|\.[a-z]+)?$`)

// TopicOf returns the topic that a partition directory is named after, or "".
func TopicOf(directory string) string {
	if m := partitionName.FindStringSubmatch(directory); m != nil {
		return m[1]
	}
	return ""
}

// maxDeletions bounds the work of --delete-config for one topic.
const maxDeletions = 1000

// resolver picks the winning entry for each setting.
type resolver struct {
	*Result
	// described is set if a file lists all overrides of the topic.
	described bool
	// policyDeleted is set if a command leaves the topic with the broker's cleanup.policy.
	policyDeleted bool
	deletions     int
	candidates    map[string][]entry
}

// Resolve applies Kafka's precedence: topic configs, then dynamic broker configs, cluster-wide
// defaults, static broker configs and Kafka's defaults. Among equals, the last one wins.
func Resolve(q Request) (*Result, error) {
	q.Files = withIncludes(q.Files)
	return resolveExpanded(q)
}

// resolveExpanded takes files that withIncludes has returned.
func resolveExpanded(q Request) (*Result, error) {
	r := resolver{candidates: map[string][]entry{}, Result: &Result{Config: log.DefaultConfig(),
		topic: q.Topic, extra: q.Extra, settings: map[string]Setting{}}}
	if err := r.chooseVersion(q.Version, q.Files); err != nil {
		return nil, err
	}
	if err := r.selectTopic(q.Files); err != nil {
		return nil, err
	}
	for _, s := range internalTopics[r.topic] {
		if !r.described {
			r.candidates[s.key] = []entry{{scope: scope{level: levelInternalTopic}, key: s.key,
				value: s.value, file: SourceInternal}}
		}
	}
	overrides := &File{name: "-set"}
	for _, pair := range q.Overrides {
		key, value, _ := strings.Cut(pair, "=")
		overrides.add(scope{level: levelOverride}, 0, key, value)
	}
	saved, err := parseSaved(q.Saved)
	if err != nil {
		return nil, err
	}
	for _, f := range slices.Concat([]*File{saved}, q.Files, []*File{overrides}) {
		if f.nothingRead {
			r.note(NoteNoSettings, f.name, f.name)
		}
		for _, e := range f.entries {
			if err := r.consider(e); err != nil {
				return nil, err
			}
		}
		r.note(NoteLines, f.name, f.skipped...)
	}
	for _, key := range slices.Sorted(maps.Keys(r.candidates)) {
		if err := r.decide(key); err != nil {
			return nil, err
		}
	}
	r.derive(q.GuessCompact && !r.described && !r.policyDeleted)
	return r.Result, nil
}

func (r *resolver) selectTopic(files []*File) error {
	topics := map[string]bool{}
	for _, f := range files {
		for name, complete := range f.topics {
			topics[name] = topics[name] || complete
		}
	}
	delete(topics, "")
	names := slices.Sorted(maps.Keys(topics))
	if r.topic == "" && len(names) == 1 {
		r.topic = names[0]
	}
	for _, f := range files {
		for _, e := range f.entries {
			if err := e.unreadable(r.topic); err != nil {
				return err
			}
		}
	}
	describesOnlyOthers := len(names) > 0 && !slices.Contains(names, r.topic) &&
		r.topic != MetadataTopic
	if describesOnlyOthers &&
		(r.topic == "" || slices.ContainsFunc(files, (*File).onlyForItsTopics)) {
		return &TopicError{Topic: r.topic, Described: summary(names)}
	}
	r.described = topics[r.topic]
	for _, f := range files {
		r.Counts = f.counts[r.topic].or(r.Counts)
		r.note(NoteTopics, f.name, slices.DeleteFunc(slices.Sorted(maps.Keys(f.topics)),
			func(name string) bool { return name == r.topic || name == "" })...)
	}
	return nil
}

// consider makes an entry a candidate for its setting, or reports why it is none.
func (r *resolver) consider(e entry) error {
	key := canonical(e.key)
	if slices.Contains(r.extra, e.key) {
		key = e.key
	}
	for _, s := range internalTopics[r.topic] {
		if s.brokerKey == e.key && e.key != "" && !r.described {
			key, e.level = s.key, max(e.level, levelInternalTopic)
		}
	}
	isSetOnBroker := e.level == levelStaticBroker || e.altered && e.topic == ""
	switch {
	case e.topic != "" && e.topic != r.topic, e.value == "null" && e.level != levelOverride:
		return nil
	case e.action == actionHidden: // in -set or saved settings; selectTopic has checked the files
		return e.unreadable(r.topic)
	case e.action == actionIgnore:
		r.note(NoteUnknown, e.file, e.key)
		return nil
	case key == "":
		return r.unknown(&e)
	case e.level == levelOverride && r.tooNew(key):
		return e.invalid(fmt.Errorf("not a setting of Kafka %s; for a newer broker, pass "+
			"-kafka 4.4", r.Config.Rules.Version))
	case isSetOnBroker && !isBrokerKey(e.key) && len(log.Synonyms(key)) > 0:
		r.note(NoteUnknown, e.file, e.key)
		r.note(NoteTopicOnly, e.file, e.key)
		return nil
	case e.owner == otherComponent, r.VersionSource != "" && r.tooNew(key),
		e.topic != "" && key != e.key:
		// Brokers ignore the names of later versions, and topics do not take broker-level names.
		r.note(NoteUnknown, e.file, e.key)
		return nil
	case e.level != levelUnknown:
	case e.topic == "" && isBrokerKey(e.key):
		e.level = levelStaticBroker
	default:
		e.level = levelTopic
	}
	if e.action != actionDelete {
		r.candidates[key] = append(r.candidates[key], e)
		return nil
	}
	r.deletions++
	if r.deletions > maxDeletions {
		return fmt.Errorf("%s: more than %d deleted settings", e.source(), maxDeletions)
	}
	r.delete(key, &e)
	return nil
}

// delete drops the earlier values that a topic or broker had of its own.
func (r *resolver) delete(key string, deletion *entry) {
	var dropped []string
	r.candidates[key] = slices.DeleteFunc(r.candidates[key], func(e entry) bool {
		own := e.level == deletion.level && e.owner == deletion.owner && e.key == deletion.key
		if deletion.level == levelTopic {
			own = e.level >= levelInternalTopic && e.level != levelInherited
		}
		if own {
			dropped = append(dropped, e.key+"="+e.quoted())
		}
		return own
	})
	if len(r.candidates[key]) == 0 {
		delete(r.candidates, key)
	}
	if dropped == nil {
		dropped = []string{deletion.key}
	}
	r.note(NoteOverridden, deletion.file, dropped...)
	r.policyDeleted = r.policyDeleted || key == keyPolicy && deletion.level == levelTopic
}

func (r *resolver) unknown(e *entry) error {
	if intended(e.key) != "" && e.correction() != e.key && !e.generated {
		return e.invalid(fmt.Errorf("unknown setting; did you mean %s?", e.correction()))
	}
	if e.level == levelOverride {
		return e.invalid(fmt.Errorf("unknown setting %s", e.key))
	}
	r.note(NoteUnknown, e.file, e.key)
	return nil
}

// decide applies the winning candidate of a setting.
func (r *resolver) decide(key string) error {
	synonyms, all := log.Synonyms(key), r.candidates[key]
	precedence := func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.level, b.level),
			cmp.Compare(slices.Index(synonyms, b.key), slices.Index(synonyms, a.key)))
	}
	slices.SortStableFunc(all, precedence)
	winner := all[len(all)-1]
	for i, e := range all {
		if e.value == winner.value && e.key == winner.key || e.assumed() {
			continue
		}
		hasOtherOwner := e.owner != "" && winner.owner != "" && e.owner != winner.owner
		ranksAlike := e.level == winner.level || e.generated && winner.level <= levelDynamicBroker
		rivals := e.file == winner.file && hasOtherOwner && e.owner != all[i+1].owner && ranksAlike
		if rivals && e.key == winner.key {
			return fmt.Errorf("%s: %s differs between %s and %s; keep only the one that applies",
				e.file, e.key, e.owner, winner.owner)
		}
		r.note(NoteOverridden, e.file, e.key+"="+e.quoted())
	}
	if err := r.apply(key, &winner); err != nil {
		quoted := winner // Kafka's words repeat the value
		quoted.value = winner.quoted()
		return winner.invalid(cmp.Or(r.apply(key, &quoted), err))
	}
	return nil
}
