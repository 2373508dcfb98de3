package replicas

import (
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// lost lists the records that the cluster has lost. Those that reached no log have no offset.
func (s *scene) lost() (list []promise) {
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		for _, r := range run.Records {
			if run.Cluster == s.at {
				key, _ := r.Whole()
				list = append(list, promise{offset: r.Offset, key: key, fate: broken})
			}
		}
	}
	return list
}

// promiseIn returns the latest promise in a column. In a folded column it stands for all of them.
func promiseIn(list []promise, c strip.Column) (latest promise, ok bool) {
	n := 0
	for _, p := range list {
		if c.From <= p.offset && p.offset < c.To {
			latest = p
			n++
		}
	}
	if n > 1 && !c.Single() {
		latest.key = view.Times(n)
	}
	return latest, n > 0
}
