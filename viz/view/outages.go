package view

import (
	"highwater/core/api"
	"highwater/text/i18n"
)

// downtime is the moment at which a broker stopped or froze.
type downtime struct {
	step    int
	node    api.NodeID
	at      api.Time
	isStall bool
}

// lastOutage is a broker's latest outage up to this step, or nil.
func (in *Input) lastOutage(node api.NodeID) *downtime {
	var last *downtime
	for i, o := range in.Overview.outages {
		if o.node == node && o.step <= in.Step.N {
			last = &in.Overview.outages[i]
		}
	}
	return last
}

// OnlyStalled reports whether a broker's process ran throughout its latest outage.
func (in *Input) OnlyStalled(node api.NodeID) bool {
	last := in.lastOutage(node)
	return last != nil && last.isStall
}

// Outage says for how long a broker has been offline or frozen, in its two largest units. It is
// empty during the first second. The caller knows whether the broker is back.
func (in *Input) Outage(node api.NodeID) string {
	last := in.lastOutage(node)
	if last == nil {
		return ""
	}
	ms := in.Clock().MS() - last.at.MS()
	const second, minute, hour = 1000, 60_000, 3_600_000
	for _, unit := range [...][2]int64{{10 * hour, hour}, {10 * minute, minute}, {second, second}} {
		if ms >= unit[0] {
			return i18n.Duration(in.Lang, ms-ms%unit[1])
		}
	}
	return ""
}
