package lesson

import (
	"fmt"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

// A measurement sends as many requests as the producer has had records acknowledged, within these
// bounds. The first round trip weighs more in a short burst, so another length would give a rate
// that disagrees with the run in the picture.
const (
	throughputRequestsMin = 8
	throughputRequestsMax = 50
)

// throughputFact measures, on a copy of the world, how many requests a second a producer gets
// acknowledged by the first partition when every batch is full. It is none if any of them fails.
func throughputFact(w *world.World, p *world.Producer) (value, error) {
	topic := ""
	for _, t := range w.Topics() {
		if topic == "" && !t.Internal() {
			topic = t.Name
		}
	}
	requests := min(max(int64(p.Acked), throughputRequestsMin), throughputRequestsMax)
	run, name, config := &sim.Run{W: w.Clone()}, p.Client.Name, &p.Client.Config
	for _, text := range []string{
		// With batch.size=0, one record fills a batch. The last one must not linger.
		fmt.Sprintf("restart %s batch.size=0 linger.ms=0 acks=%d enable.idempotence=%t "+
			"max.in.flight.requests.per.connection=%d",
			name, config.Acks, config.EnableIdempotence, config.MaxInFlight),
		fmt.Sprintf("produce %s %s partition=0 count=%d size=100", name, topic, requests),
	} {
		if err := give(run, text); err != nil {
			return value{}, fmt.Errorf("fact %s.throughput: %w", name, err)
		}
	}
	elapsed := int64(run.W.Now - w.Now)
	if int64(run.W.Producer(name).Acked-p.Acked) < requests || elapsed <= 0 {
		return value{none: true}, nil
	}
	return value{n: (requests*int64(api.Second) + elapsed/2) / elapsed}, nil
}

func give(run *sim.Run, text string) error {
	command, err := line.ParseCommand(text)
	if err != nil {
		return err
	}
	_, err = sim.Do(run, command)
	return err
}
