package view

import (
	"highwater/core/api"
	"highwater/text/i18n"
)

// downtime is the moment at which a broker stopped or froze.
type downtime struct {
	step int
	node api.NodeID
	at   api.Time
}

// Outage says for how long a broker has been offline or frozen, in its two largest units. It is
// empty during the first second. The caller knows whether the broker is back.
func (in *Input) Outage(node api.NodeID) string {
	now := in.Clock().MS()
	ms := int64(0)
	for _, o := range in.Overview.outages {
		if o.node == node && o.step <= in.Step.N {
			ms = now - o.at.MS()
		}
	}
	const second, minute, hour = 1000, 60_000, 3_600_000
	for _, unit := range [...][2]int64{{10 * hour, hour}, {10 * minute, minute}, {second, second}} {
		if ms >= unit[0] {
			return i18n.Duration(in.Lang, ms-ms%unit[1])
		}
	}
	return ""
}
