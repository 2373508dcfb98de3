package lesson

import (
	"strings"

	"highwater/sim/world"
)

// What Known tells of each partition on a broker, of a producer, and of a consumer.
const (
	ofReplica  = "start leo hw lso segments batches records size cleaned"
	ofProducer = "sent acked failed pid epoch wire queue"
	ofConsumer = "records keys tombstones from next"
)

// Known are the facts that pin a world down: a line for each partition on each broker and for each
// client, such as `b1/events-0 start=0 leo=6`.
func Known(w *world.World) []string {
	var lines []string
	add := func(who, names string) {
		text := who
		for what := range strings.FieldsSeq(names) {
			if got, err := Fact(w, who+"."+what); err == nil {
				text += " " + what + "=" + got
			}
		}
		lines = append(lines, text)
	}
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			add(b.ID.String()+"/"+w.PartName(r.Topic, r.Part), ofReplica)
		}
	}
	for _, p := range w.Producers {
		add(p.Client.Name, ofProducer)
	}
	for i := range w.Consumers {
		add(w.Consumers[i].Name, ofConsumer)
	}
	for i := range w.Members {
		add(w.Members[i].Name, "records partitions epoch")
	}
	return lines
}
