package nodeview

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// InFlight draws something above the picture, without click targets.
func InFlight(k ui.Kit, paint func()) {
	ops, hits := len(k.Ops), len(k.Hits)
	k.Faded(0.999, paint)
	for i := ops; i < len(k.Ops); i++ {
		k.Ops[i].Layer = draw.UI
	}
	k.Hits = k.Hits[:hits]
}
