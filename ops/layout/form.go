package layout

import "strconv"

// Form describes a cluster with one topic. Fewer than two zones mean that brokers have no rack.
// MinISR is the brokers' default, so __consumer_offsets has it too.
type Form struct{ Brokers, Zones, Partitions, ReplicationFactor, MinISR int }

// Layout assigns brokers to zones in turn, and spreads the replicas over the zones.
func (f Form) Layout() (*Layout, error) {
	for _, field := range []struct {
		name               string
		value, least, most int
	}{
		{"layout.range-brokers", f.Brokers, 1, brokersMax},
		{"layout.range-zones", f.Zones, 0, f.Brokers},
		{"layout.range-partitions", f.Partitions, 1, partitionsMax},
		{"layout.range-replicas", f.ReplicationFactor, 1, min(f.Brokers, replicasMax)},
		{"layout.range-min-isr", f.MinISR, 1, replicasMax},
	} {
		if field.value < field.least || field.value > field.most {
			return nil, refuse(field.name, "most", field.most)
		}
	}
	l := &Layout{Brokers: make([]Broker, f.Brokers), evidence: evidence{minISRGiven: true}}
	for i := range l.Brokers {
		l.Brokers[i].ID = i + 1
		if f.Zones > 1 {
			l.Brokers[i].Rack = zoneName(i % f.Zones)
		}
	}
	l.Topics = []Topic{{Name: "orders", MinISR: f.MinISR,
		Partitions: l.place(f.Partitions, f.ReplicationFactor)}}
	l.assumeInternalTopics(f.MinISR)
	return l, nil
}

// zoneName counts a to z, then a1 to z1, and so on.
func zoneName(n int) string {
	name := string(rune('a' + n%26))
	if n >= 26 {
		name += strconv.Itoa(n / 26)
	}
	return name
}
