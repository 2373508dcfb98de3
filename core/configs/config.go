package configs

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Owner is the kind of object that has a setting. It tells apart two settings of one name.
type Owner uint8

// The owners.
const (
	Cluster Owner = iota
	Topic
	Producer
	Consumer
	Maker
)

// Config is a row of the table, so that no other package keeps a list of settings.
type Config struct {
	Key   string
	Owner Owner
	// Synonyms are its other names. A topic's are those of the broker's default, of which the first
	// that is given counts (ServerTopicConfigSynonyms). A client's are librdkafka's.
	Synonyms List
	// Decides has the rules in which it decides something, the most telling first. A rule is the
	// key of a reason or of a verdict.
	Decides List
	// Explains has the rules that read it as a matter of routine. The kind of an event, such as
	// "append", stands for all such events.
	Explains List
	// Off is a value with which it allows nothing. If one of its rules applies all the same, an
	// operator's command has decided.
	Off string
	// Values are worth trying. Numbers ascend.
	Values List
	// Range holds the other numbers that can be tried. Without one, Kafka's own checks decide.
	Range string
	// IsRetention says that it limits what a whole log keeps, unless it is -1.
	IsRetention bool
	// Safer lists values from the weakest guarantee to the strongest, if they differ in that.
	Safer List
	// Cures are the changes of it that can be advised, each as ID=VALUE. The value may be a Step.
	Cures List
	// Believed has the harms that it is often wrongly expected to prevent.
	Believed List
}

// List is some words with spaces between them, which keeps a row of the table short.
type List string

// Words returns a new slice.
func (l List) Words() []string { return strings.Fields(string(l)) }

// Has reports whether a word is among them.
func (l List) Has(word string) bool {
	for own := range strings.FieldsSeq(string(l)) {
		if own == word {
			return true
		}
	}
	return false
}

// IsScale reports whether its values are enough numbers for a slider.
func (c *Config) IsScale() bool {
	values := c.Values.Words()
	if len(values) < 3 {
		return false
	}
	_, err := strconv.ParseUint(values[0], 10, 64)
	return err == nil
}

// OtherChoice is the first value but one of a setting that is a choice, and is empty for an amount.
func (c *Config) OtherChoice(value string) string {
	for _, other := range c.Values.Words() {
		isWord := other[0] > '9'
		if other != value && (isWord || c.Safer != "") {
			return other
		}
	}
	return ""
}

// ValueIn reads it from an owner's config, as people write it. It is empty if that has none.
func (c *Config) ValueIn(get func(key string) (string, bool)) string {
	value, _ := get(c.Key)
	switch {
	case c.Key == "acks" && value == "-1":
		return "all"
	case c.Key == "segment.bytes":
		if small, _ := get(SmallSegmentKey); small != "" && small != "null" {
			return small
		}
	}
	return value
}

// SmallSegmentKey lets a scene have segments below Kafka's minimum, and wins over segment.bytes.
const SmallSegmentKey = "internal.segment.bytes"

// RolledByLag stands for a roll by age if max.compaction.lag.ms is the smaller limit.
const RolledByLag = "rolled-by-lag"

// table is in the order in which an answer tells what the settings have decided.
var table = slices.Concat(ofTopics, ofConsumers, ofClusters, ofProducers)

// All yields every row.
func All() iter.Seq[*Config] { return slices.Values(table) }

func first(matches func(*Config) bool) *Config {
	if i := slices.IndexFunc(table, matches); i >= 0 {
		return table[i]
	}
	return nil
}

// Of returns an owner's setting by its own name, or nil.
func Of(owner Owner, key string) *Config {
	return first(func(c *Config) bool { return c.Key == key && c.Owner == owner })
}

// OfSynonym returns the owner's setting that has another name, or nil.
func OfSynonym(owner Owner, name string) *Config {
	return first(func(c *Config) bool { return c.Owner == owner && c.Synonyms.Has(name) })
}

// Behind returns the setting that a reason's rule compares with, or nil.
func Behind(reason string) *Config {
	if c := first(func(c *Config) bool { return c.Explains.Has(reason) }); c != nil {
		return c
	}
	return first(func(c *Config) bool { return c.Decides.Has(reason) })
}
