package logrow

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Fetch is a request or a response as a message of the stage, which has yet to get its ends.
type Fetch struct {
	stage.Message
	IsResponse bool
}

// FetchOf has come the share done of its way.
func FetchOf(in *view.Input, f *cluster.Fetch, done, opacity float32) Fetch {
	m := stage.Message{ID: fmt.Sprint("fetch ", f.Follower, f.ID), Done: done, Opacity: opacity}
	m.Label, m.Offset = strip.Saying(in, f)
	if f.ID != 0 {
		m.Select = "select " + cluster.MessageName(f.ID)
	}
	return Fetch{Message: m, IsResponse: f.Answer}
}

// Fetches moves the messages that travel before and after the step.
func Fetches(in *view.Input, before, after []cluster.Fetch) (list []Fetch) {
	if in.Phase >= 1 {
		before = after
	}
	for _, f := range before {
		if cluster.Travels(after, f.ID) {
			list = append(list, FetchOf(in, &f, 0.5, 1))
		} else if p := theme.Clamp(in.Phase / max(in.Beat.Still(), 0.3)); p < 1 {
			list = append(list, FetchOf(in, &f, 0.5+theme.InOut(p)*0.5, 1-p*p))
		}
	}
	for _, f := range after {
		if !cluster.Travels(before, f.ID) {
			p := theme.Phase(in.Phase, 0.7, 1)
			list = append(list, FetchOf(in, &f, theme.Out(p)*0.5, p))
		}
	}
	return list
}
