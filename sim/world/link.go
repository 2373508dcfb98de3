package world

import (
	"highwater/core/api"
	"highwater/core/key"
)

// Link is the network between the clusters, as mirrors and MirrorMaker 2 use it.
type Link struct {
	// Bandwidth is in bytes a second, out of each cluster. 0 is no limit.
	Bandwidth int64
	// On the link, a simulated record stands for Scale records of RecordBytes each.
	RecordBytes, Scale int64
	// BusyUntil is when all that has left a cluster will have crossed.
	BusyUntil [clustersMax]api.Time
}

// Real converts a number of simulated records to the number that they stand for.
func (l *Link) Real(records int64) int64 { return records * max(l.Scale, 1) }

// PerRecord is for how long a simulated record occupies the link, or 0 without a limit.
func (l *Link) PerRecord() api.Span {
	if l.Bandwidth == 0 {
		return 0
	}
	bytes := l.Real(l.RecordBytes)
	seconds, rest := bytes/l.Bandwidth, bytes%l.Bandwidth
	return max(api.Span(seconds)*api.Second+api.Span(rest)*api.Second/api.Span(l.Bandwidth), 1)
}

func (l *Link) mix(k *key.Key) {
	k.Int(l.Bandwidth)
	k.Two(l.RecordBytes, l.Scale)
	for _, at := range l.BusyUntil {
		k.Time(int64(at))
	}
}
