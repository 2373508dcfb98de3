package subject

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// The names by which prose points at the parts of a picture. A client has its own name, a broker is
// b1, a site is cluster:1, and the records of a key are key:alice. What has no glyph of its own is
// a part, such as part:stop-steps.
const (
	NameLeader    = "leader"
	NameFollower  = "follower"
	NameLog       = "log"
	NameSegment   = "segment"
	NameTombstone = "tombstone"
	NameMarker    = "marker" // a control record
	NameSequence  = "sequence"
	NameBookmark  = "bookmark" // a group's committed offset
	NameCleaner   = "cleaner"
	NameMirror    = "mirror"
	NameRemote    = "remote"
	NameHandle    = "handle"
	NameHW        = "hw"
	NameLSO       = "lso"
	NameLEO       = "leo"
	NameBroker    = "broker"
	NameBrokers   = "brokers" // one box for all of them
	NameProducer  = "producer"
	NameConsumer  = "consumer"
	NameRecord    = "record"
	NamePile      = PartPrefix + "pile"
	NameGap       = PartPrefix + "gap"   // the place of a record that a log does not have
	NameRoute     = PartPrefix + "route" // of a producer's requests and their responses
	NameSuggested = MovePrefix + "*"     // a button that the picture asks for
	MovePrefix    = "move:"
	KeyPrefix     = "key:"
	LogPrefix     = "log:" // before a topic
	OffsetPrefix  = "offset:"
	PartPrefix    = "part:"
)

var (
	brokerName = regexp.MustCompile(`^\d?b\d+$`)
	// ownGlyph are the names that are a kind of their own.
	ownGlyph = []string{NameLog, NameSegment, NameTombstone, NameMarker, NameSequence, NameBookmark,
		NameCleaner, NameMirror, NameHandle, NameHW, AnyRequest, AnyResponse}
)

// OffsetName is the name of the record at an offset.
func OffsetName(offset int64) string { return OffsetPrefix + strconv.FormatInt(offset, 10) }

// NameStopped stands beside the names of an object that is not working.
const NameStopped = "state:stopped"

// Numbered are the prefixes that name one object of a kind by its number.
var Numbered = []string{OffsetPrefix, NameSegment + ":", NameSequence + ":"}

// NumberedPrefix returns the one of Numbered with which a name starts, if any.
func NumberedPrefix(name string) string {
	if prefix := name[:strings.Index(name, ":")+1]; slices.Contains(Numbered, prefix) {
		return prefix
	}
	return ""
}

// SegmentNames are the names of the segment with a base offset.
func SegmentNames(base int64) string {
	return NameSegment + " " + NameSegment + ":" + strconv.FormatInt(base, 10)
}

// KindOf tells what a name stands for, which decides the glyph of its words.
func KindOf(name string) string {
	switch {
	case slices.Contains(ownGlyph, name):
		return name
	case strings.HasPrefix(name, LogPrefix):
		return NameLog
	case namesBroker(name):
		return "broker"
	case strings.HasPrefix(name, "cluster:"):
		return "site"
	case strings.HasPrefix(name, KeyPrefix):
		return "key"
	case strings.HasPrefix(name, PartPrefix) || strings.HasPrefix(name, MovePrefix) ||
		strings.HasPrefix(name, OffsetPrefix) || name == NameRecord:
		return "part"
	case NumberedPrefix(name) != "":
		return strings.TrimSuffix(NumberedPrefix(name), ":")
	case slices.Contains([]string{NameLSO, NameLEO, "mtro", "mxro"}, name):
		return "limit"
	case name == "mcco" || name == "mxfo":
		return "progress"
	}
	return "client"
}

func namesBroker(name string) bool {
	switch name {
	case NameLeader, NameFollower, NameBroker, NameBrokers:
		return true
	}
	return brokerName.MatchString(name) || strings.HasPrefix(name, NameRemote)
}
