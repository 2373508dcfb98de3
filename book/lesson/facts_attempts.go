package lesson

import (
	"highwater/core/record"
	"highwater/sim/world"
)

// attemptFact tells what has become of a producer's requests. It reports whether there is such a
// fact.
func attemptFact(w *world.World, p *world.Producer, what string) (value, bool) {
	switch what {
	case "retried":
		return value{n: w.Retries(p).Count}, true
	case "restarted":
		at := w.Retries(p).ResentAt
		return value{n: int64(w.Now - at), time: true, none: at == 0}, true
	case "recognised", "recognised-ago":
		return recognitionFact(w, p, what), true
	case "lost-requests", "lost-responses":
		var values []string
		for _, a := range w.Attempts(p) {
			for _, sent := range a.Batch.Records {
				if a.Lost && a.Accepted == (what == "lost-responses") {
					values = append(values, recordValue(sent.Record.Value).String())
				}
			}
		}
		return valuesFact(values), true
	}
	return value{}, false
}

// recognitionFact is the age, or the last value, of the latest retry that a leader has recognised.
func recognitionFact(w *world.World, p *world.Producer, what string) value {
	list, isAge := w.Retries(p).Recognised, what == "recognised-ago"
	fact := value{none: true, time: isAge, text: !isAge}
	if len(list) == 0 {
		return fact
	}
	latest := list[len(list)-1]
	if isAge {
		return value{n: int64(w.Now - latest.At), time: true}
	}
	if r := w.Clusters[p.Cluster].LeaderReplica(latest.Topic, latest.Partition); r != nil {
		world.Poll(r.Log, false, latest.To-1, func(read *record.Record) bool {
			if read.Offset < latest.To {
				fact = recordValue(read.Value)
			}
			return false
		})
	}
	return fact
}
