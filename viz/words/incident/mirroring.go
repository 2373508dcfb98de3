package incident

import (
	"slices"
	"strings"

	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// mirroring has a paragraph for each pair of clusters that differ by more than a mirror's lag, or
// that call for a failover.
func (w Words) mirroring(o *world.Outcome) (paragraphs []paragraph) {
	for i := range o.Mirroring {
		m := &o.Mirroring[i]
		sentences := w.differing(m)
		if len(sentences) == 0 {
			continue
		}
		p := paragraph{text: strings.Join(append(sentences, w.sites(m)...), " ")}
		if m.StrandedInSource+m.StrandedInTarget > 0 {
			p.measures = append(p.measures, "stranded")
		}
		if m.CanFailOver {
			p.measures = append(p.measures, "writes", "reads", "unmirrored", "failed")
		}
		paragraphs = append(paragraphs, p)
	}
	return paragraphs
}

func (w Words) differing(m *world.Mirroring) (sentences []string) {
	add := func(key string, args ...any) {
		args = append(args, "source", cluster.Letter(m.Source), "target", cluster.Letter(m.Target))
		sentences = append(sentences, w.say(key, args...))
	}
	switch {
	case m.CanFailOver && w.hasFailedOver(m):
		add("outcome.failed-over")
	case m.CanFailOver && m.OnlyInSource > 0:
		add("outcome.can-fail-over", "n", w.real(m.OnlyInSource))
	case m.CanFailOver:
		add("outcome.can-fail-over-whole")
	}
	switch {
	case m.OnlyInTarget > 0 && m.OnlyInSource > 0 && (m.Stopped || m.StrandedInSource > 0):
		add("outcome.diverged", "n", w.real(m.OnlyInSource), "other", w.real(m.OnlyInTarget))
	case m.OnlyInTarget > 0:
		add("outcome.only-in", "n", w.real(m.OnlyInTarget),
			"cluster", cluster.Letter(m.Target))
	case m.StrandedInSource > 0, m.Stopped && m.OnlyInSource > 0:
		add("outcome.only-in", "n", w.real(m.OnlyInSource),
			"cluster", cluster.Letter(m.Source))
	}
	if m.StoppedEarly {
		sentences = append(sentences, w.EarlyStop(m))
	}
	if o := m.StrandedBy; o.Reason != "" {
		sentences = append(sentences, w.obstacle(o))
	}
	if m.StrandedInTarget > 0 {
		add("outcome.no-way-back")
	}
	for _, group := range m.Uncounted {
		add("outcome.uncounted", "group", group)
	}
	return sentences
}

// hasFailedOver reports whether a mirror has been stopped, or the writes have moved to its target.
func (w Words) hasFailedOver(m *world.Mirroring) bool {
	return m.Stopped || w.World != nil && w.World.WritingSite() == m.Target
}

// EarlyStop says why a mirror that was stopped early has left records behind.
func (w Words) EarlyStop(m *world.Mirroring) string {
	return w.say("damage.lost.failover", "source", cluster.Letter(m.Source),
		"letter", cluster.Letter(m.Target))
}

// sites says in which cluster the running clients are.
func (w Words) sites(m *world.Mirroring) (sentences []string) {
	for _, site := range []int{m.Source, m.Target} {
		var names []string
		for _, c := range m.Clients {
			if c.Running && c.Cluster == site {
				names = append(names, "`"+c.Name+"`")
			}
		}
		if len(names) > 0 {
			sentences = append(sentences, w.say("outcome.clients-in", "cluster",
				cluster.Letter(site), "list", events.List(w.Texts, w.Lang, names)))
		}
	}
	return sentences
}

// isUncounted reports whether a group may miss records that no number of the outcome has.
func isUncounted(o *world.Outcome) bool {
	return slices.ContainsFunc(o.Mirroring,
		func(m world.Mirroring) bool { return len(m.Uncounted) > 0 })
}

// loops reports whether MirrorMaker 2 keeps copying the same records back and forth.
func loops(o *world.Outcome) bool {
	return slices.ContainsFunc(o.Mirroring, func(m world.Mirroring) bool { return m.Loops })
}

// mayBeLost reports whether records are out of their consumers' reach, perhaps for good.
func mayBeLost(o *world.Outcome) bool {
	return o.Stranded > 0 || isUncounted(o) || failoverLoses(o)
}

// failoverLoses reports whether an offline source has records that its standby lacks.
func failoverLoses(o *world.Outcome) bool {
	return slices.ContainsFunc(o.Mirroring,
		func(m world.Mirroring) bool { return m.CanFailOver && m.OnlyInSource > 0 })
}
