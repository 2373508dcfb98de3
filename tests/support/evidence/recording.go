package evidence

import (
	"maps"
	"slices"
	"strings"
)

// FillerKey is the key of the records that only make segments roll, so that the cleaner comes.
const FillerKey = "filler"

// Recording is one run on three real brokers. It holds only what was done and what was read;
// every verdict is worked out from that.
type Recording struct {
	Version        string    `json:"version"`
	BrokerSettings []string  `json:"brokerSettings"`
	OutageSeconds  int       `json:"outageSeconds"`
	Failures       []Failure `json:"failures"`
}

// Failure is one story, played in two topics during the same outage of broker 3. That outage is
// longer than delete.retention.ms in Long, and shorter in Control.
type Failure struct {
	Name    string `json:"name"`
	Steps   Steps  `json:"steps"`
	Long    Trial  `json:"long"`
	Control Trial  `json:"control"`
}

// Steps are what the producer does around the outage. Each is "KEY=VALUE", "delete KEY", "begin",
// "commit" or "abort".
type Steps struct {
	Before []string `json:"before"`
	During []string `json:"during"`
	After  []string `json:"after,omitempty"`
}

// Trial is one topic, with an answer from each broker in order.
type Trial struct {
	Settings []string `json:"settings"`
	Answers  []Answer `json:"answers"`
}

// Answer is what a broker gave a read_committed reader of the whole log. The broker was the leader
// then, and all three were in the ISR.
type Answer struct {
	Broker           int32 `json:"broker"`
	HighWatermark    int64 `json:"highWatermark"`
	LastStableOffset int64 `json:"lastStableOffset"`
	// Records are "KEY=VALUE", or a bare key for a tombstone. Fillers are left out.
	Records []string `json:"records"`
}

// Balances are the last value of each key that is not deleted, as sorted "KEY=VALUE". Unlike the
// records, they do not depend on how far a healthy replica has compacted.
func (a Answer) Balances() []string {
	last := map[string]string{}
	for _, record := range a.Records {
		if key, _, hasValue := strings.Cut(record, "="); hasValue {
			last[key] = record
		} else {
			delete(last, key)
		}
	}
	return slices.Sorted(maps.Values(last))
}

// IsFrozen reports whether reading stopped before the end of the log.
func (a Answer) IsFrozen() bool { return a.LastStableOffset < a.HighWatermark }

func (a Answer) agreesWith(other Answer) bool {
	return a.IsFrozen() == other.IsFrozen() && slices.Equal(a.Balances(), other.Balances())
}

// Diverged reports whether the result of reading depends on which broker leads.
func (t Trial) Diverged() bool {
	return slices.ContainsFunc(t.Answers, func(a Answer) bool {
		return !a.agreesWith(t.Answers[0])
	})
}
