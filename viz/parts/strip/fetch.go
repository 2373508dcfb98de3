package strip

import (
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// Saying is what a fetch on its way says, and the offset that it is about.
func Saying(in *view.Input, f *cluster.Fetch) (text string, at int64) {
	switch {
	case f.Error != "":
		return f.Error, max(f.Offset, 0)
	case f.Answer && f.Last >= 0 && f.HW < 0:
		return in.Say("replicas.records", "n", f.Offset), f.Offset
	case f.Answer && f.Last > f.Offset:
		return in.Say("replicas.brings-many", "from", f.Offset, "to", f.Last, "hw", f.HW), f.Offset
	case f.Answer && f.Last >= 0:
		return in.Say("replicas.brings", "n", f.Offset, "hw", f.HW), f.Offset
	case f.Answer:
		return in.Say("replicas.hw", "hw", f.HW), f.HW
	}
	return in.Say("replicas.fetch", "n", f.Offset), f.Offset
}
