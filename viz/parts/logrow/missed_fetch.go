package logrow

import (
	"highwater/core/event"
	"highwater/viz/stage"
)

// MissedFetch is an offset that a fetch asks for, and that its source no longer has. It has no
// labels if there is none.
func (r *Row) MissedFetch() stage.Chip {
	if r.In.Reduced || r.In.Current() != r.In.After {
		return stage.Chip{}
	}
	for i := range r.Play.Wins {
		e, asked := &r.In.Step.Events[i], r.Log.Before.EndOffset
		if e.Kind != event.Fetched || !r.Log.About(e) {
			continue
		}
		if e.From > asked && r.Log.Has.At(asked) == nil {
			return stage.Chip{Offset: asked,
				Labels: []string{r.In.Say("replicas.fetch", "n", asked)}}
		}
		break
	}
	return stage.Chip{}
}
