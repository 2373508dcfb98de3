package app

import (
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/timestrip"
)

// mccoSetBy finds the replica whose MCCO, at a stop, is a parameter's value in each of its runs.
// It is nil without one, or unless the values are neighbouring offsets.
func mccoSetBy(p *lesson.Param, runs []*player.Run, stop string) *timestrip.OnBar {
	first, err := strconv.ParseInt(p.Values[0], 10, 64)
	last := first + int64(len(p.Values)) - 1
	if err != nil || p.Values[len(p.Values)-1] != strconv.FormatInt(last, 10) || len(runs) < 2 {
		return nil
	}
	for _, id := range cluster.Brokers(runs[0].World(runs[0].Steps[0])) {
		differs := func(r *player.Run) bool {
			at := r.FindStop(stop)
			if at < 0 || !r.Stops[at].Scene.Cast.Brokers.Allows(id.String()) {
				return true
			}
			mcco, err := lesson.Fact(r.World(r.Steps[at]), id.String()+".mcco")
			return err != nil || mcco != r.ValueOf(p.Name, p.Default)
		}
		if !slices.ContainsFunc(runs, differs) {
			return &timestrip.OnBar{Broker: id, First: first, Last: last}
		}
	}
	return nil
}
