package mirror

import (
	"math"
	"slices"
)

// Config is what brokers and operators set of mirrors, by Kafka's names.
type Config struct {
	RefreshMS  int64 // mirror.metadata.refresh.interval.ms
	RetryMS    int64 // mirror.failed.retry.initial.backoff.ms
	RetryMaxMS int64 // mirror.failed.retry.max.backoff.ms
	Attempts   int64 // mirror.failed.retry.max.attempts
	Partitions int64 // mirror.state.topic.num.partitions
	Factor     int64 // mirror.state.topic.replication.factor
	MinISR     int64 // mirror.state.topic.min.isr
	// Rate is mirror.replication.throttled.rate: how many bytes a second a broker copies.
	Rate int64
	// Level is the feature mirror.version: a cluster below 1 knows nothing of mirrors.
	Level int64
	// Without are rules that a cluster does without, to show what breaks.
	Without Rules
}

// DefaultConfig is that of the prototype, but for __mirror_state, which has one partition instead
// of 50: a handful of copies needs no more coordinators.
func DefaultConfig() Config {
	return Config{RefreshMS: 60_000, RetryMS: 100, RetryMaxMS: 300_000, Attempts: 20, Partitions: 1,
		Factor: 3, MinISR: 2, Rate: math.MaxInt64}
}

// Rule is a rule that a cluster may do without, to show what breaks.
type Rule uint8

// The rules.
const (
	// Fencing keeps the leader epoch of a copy above its source's.
	Fencing Rule = iota
	// Overtaking fences who writes a state that was decided on before another one came.
	Overtaking
	// LastOnce writes the position of a stop once, whoever goes on with it.
	LastOnce
	// Converging waits until no replica is ahead of its leader before the copy goes on.
	Converging
	// PIDReset forgets the producers of the source when a copy becomes writable.
	PIDReset
	// CutFirst cuts the log before a loss at the source is reported, as the prototype does.
	CutFirst
	// ClusterID asks a source who it is before anything is copied from it: other clusters may have
	// a topic of the same name.
	ClusterID
	// StopAnytime accepts a stop in every state, as the article says. The prototype accepts it only
	// in MIRRORING and PAUSED.
	StopAnytime
	// bumpByTen bumps the leader epoch to the source's + 10, as the article says. The prototype's
	// build of July 2026 bumps it to + 11.
	bumpByTen
	// bumpOnStop bumps the leader epoch at every stop, as the article says. The prototype bumps it
	// only if it is not above the last mirrored epoch.
	bumpOnStop
	// bumpFirst passes through EPOCH_FENCING before the first fetch, as the article says. The
	// prototype goes straight to MIRRORING, and bumps when it sees the source's epoch.
	bumpFirst
	ruleEnd
)

var ruleNames = [ruleEnd]string{"fencing", "overtaking", "last-once", "converging", "pid-reset",
	"cut-first", "cluster-id", "stop-anytime", "bump-by-ten", "bump-on-stop", "bump-first"}

// String is the name that lessons use.
func (r Rule) String() string { return ruleNames[r] }

// RuleNames lists all rules.
func RuleNames() []string { return ruleNames[:] }

// ParseRule finds a rule by its name.
func ParseRule(name string) (r Rule, ok bool) {
	i := slices.Index(ruleNames[:], name)
	return Rule(max(i, 0)), i >= 0
}

// Rules are those that have been taken away.
type Rules uint16

// Without takes one more rule away.
func (s Rules) Without(r Rule) Rules { return s | 1<<r }

// Hold tells whether a rule is still there.
func (s Rules) Hold(r Rule) bool { return s&(1<<r) == 0 }

// Names are the names of those that have been taken away.
func (s Rules) Names() (names []string) {
	for r := range ruleEnd {
		if !s.Hold(r) {
			names = append(names, r.String())
		}
	}
	return names
}

// Bumped is the leader epoch that restores a destination's lead over its source.
func (c *Config) Bumped(source, own int32) int32 {
	if c.Without.Hold(bumpByTen) {
		return Raised(source, own)
	}
	return Raised(source+1, own)
}
