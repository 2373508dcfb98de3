package sweep

import (
	"fmt"

	"highwater/core/api"
	"highwater/explain/search"
	"highwater/sim/check"
)

// Study is a question about one parameter.
type Study struct {
	Name string
	// Asks says what is counted.
	Asks string
	// Invariant is what may break; AnyAck counts acknowledgements of a leader alone, too.
	Invariant string
	AnyAck    bool
	// Values are those of the parameter that are tried.
	Values []api.Span
	lines  func(value api.Span, r *api.Rand) []string
}

// retention is delete.retention.ms of the histories.
const retention = 24 * api.Hour

// Studies lists them all.
func Studies() []Study {
	return []Study{
		{Name: "outage", Asks: "replicas that miss a tombstone, by broker downtime " +
			"(delete.retention.ms is 1d)", Invariant: check.SameTable,
			Values: spans(12*api.Hour, 12*api.Hour, 8), lines: outage},
		{Name: "cleaner", Asks: "replicas that miss a tombstone in a 3-day outage, by " +
			"log.cleaner.backoff.ms", Invariant: check.SameTable,
			Values: spans(6*api.Hour, 12*api.Hour, 8), lines: cleaner},
		{Name: "fetch", Asks: "acknowledged records lost with acks=1 when the leader " +
			"is killed, by network latency", Invariant: check.AcknowledgedKept,
			AnyAck: true, Values: spans(5*api.Millisecond, 10*api.Millisecond, 8), lines: fetch},
	}
}

// spans are evenly spaced values.
func spans(first, step api.Span, n int) []api.Span {
	out := make([]api.Span, n)
	for i := range out {
		out[i] = first + api.Span(i)*step
	}
	return out
}

// Lines are the history of a value and a seed.
func (s *Study) Lines(value api.Span, seed uint64) []string {
	r := api.Rand(seed)
	r.Next()
	return s.lines(value, &r)
}

// Roll plays a history and tells whether it breaks the invariant.
func (s *Study) Roll(value api.Span, seed uint64) (bool, error) {
	return search.Breaks(s.Lines(value, seed), s.Invariant, s.AnyAck)
}

// outage is a week of a table with a few keys that come and go, of which a broker misses a part.
func outage(away api.Span, r *api.Rand) []string {
	return table("cluster brokers=3", away, r)
}

// cleaner is an outage of three days under a cleaner that looks less often.
func cleaner(backoff api.Span, r *api.Rand) []string {
	return table(fmt.Sprintf("cluster brokers=3 log.cleaner.backoff.ms=%d",
		backoff/api.Millisecond), 3*retention, r)
}

func table(cluster string, away api.Span, r *api.Rand) []string {
	lines := []string{cluster, "topic t replicas=3 cleanup.policy=compact segment.ms=3600000 " +
		"min.cleanable.dirty.ratio=0.01", "producer app linger.ms=0",
		"produce app t count=12 key=k%02d value=0"}
	lines = changes(lines, api.Span(r.Below(int64(retention)))+api.Second, r)
	lines = append(changes(append(lines, "stop b3"), away, r), "start b3", "wait 10s")
	return lines
}

// changes go on for a while: every few hours a key gets a new value, or is deleted.
func changes(lines []string, span api.Span, r *api.Rand) []string {
	for span > 0 {
		pause := min(span, api.Span(1+r.Below(int64(8*api.Hour/api.Minute)))*api.Minute)
		span -= pause
		lines = append(lines, "wait "+pause.String())
		record := fmt.Sprintf("k%02d", r.Below(12))
		if r.Below(2) > 0 {
			record += fmt.Sprintf("=%d", r.Below(1000))
		}
		lines = append(lines, "produce app t records=("+record+")")
	}
	return lines
}

// fetch is a producer that sends a record now and then, and a leader that dies at some moment.
func fetch(latency api.Span, r *api.Rand) []string {
	lines := []string{"cluster brokers=3 latency=" + latency.String(),
		"topic t replicas=3", "producer app acks=1 enable.idempotence=false linger.ms=0",
		"produce app t records=(a=0)"}
	for range 3 + r.Below(5) {
		lines = append(lines, "send app t records=(a=1)",
			"wait "+(api.Span(1+r.Below(100))*api.Millisecond).String())
	}
	return append(lines, "kill b1", "wait 1m")
}
