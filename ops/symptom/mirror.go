package symptom

import (
	"slices"

	"highwater/explain/drill"
)

func (l *list) mirror(w drill.Workload) {
	for _, f := range drill.Fields() {
		l.fill(f.Name, w.Words(f.Name, l.lang))
	}
	syncs := w.Text(drill.SyncGroups) == "true" || slices.Contains(l.unread, drill.SyncGroups)
	identity := w.Text(drill.Policy) != drill.Workload{}.Text(drill.Policy)
	prefixed := !identity && !slices.Contains(l.unread, drill.Policy)
	l.area = "area-mirror"

	l.symptom("no-copy")
	l.add("topic-filter")
	l.addIf(prefixed, "copy-prefixed")
	l.add("copy-replicas", "copy-connection", "copy-position")

	l.symptom("no-group")
	l.addIf(!syncs, "sync-off")
	l.add("group-filter", "same-policy", "no-offset-sync")

	l.symptom("other-offsets")
	l.addIf(!syncs, "sync-off")
	l.add("translation", "old-translation", "no-own-group")

	l.symptom("copy-start")
	l.add("copy-position", "copy-start", "copy-expired")

	l.symptom("names")
	l.addIf(prefixed, "copy-prefixed")
	l.addBy(drill.Policy, identity, "identity-loop")
	l.add("prefix-loop", "same-policy")

	l.symptom("copy-lags")
	l.add("copy-tasks", "copy-behind", "copy-producer", "idle-connection", "no-own-group")

	l.symptom("copy-differs")
	l.add("copy-duplicates", "copy-tail", "copy-expired", "copy-configs")

	l.alsoExplains("duplicates")
	l.addBy(drill.Policy, identity, "identity-loop")
	l.add("copy-duplicates")

	l.alsoExplains("lost")
	l.add("copy-tail", "copy-expired")

	l.symptom("too-large")
	l.add("size-limits", "copy-producer")
}
