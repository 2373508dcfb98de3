package fate

import (
	"slices"

	"highwater/core/event"
	"highwater/sim/world"
)

// Unread are records that one cause has deleted ahead of a group's position. No member has moved
// past them yet, so they do not count as skipped. Rows is never empty.
type Unread struct {
	Place
	Group string
	// Removal is their Cell.Reason.
	Removal string
	Rows    []*Row
}

func (l *Ledger) findUnread(end *world.World) {
	if len(end.Groups) == 0 || end.Outcome().Unread == 0 {
		return
	}
	for i := range end.Groups {
		g := &end.Groups[i]
		for _, o := range g.Offsets {
			id, leader := end.ActiveLeader(g.Cluster, o.TP)
			if r := l.logOf[replicaID{broker: id, TP: o.TP}]; leader != nil && r != nil {
				l.table.addUnread(g.Name, r.place(), r.between(o.Committed, leader.Log.LogStart))
			}
		}
	}
}

func (t *Table) addUnread(group string, at Place, deleted []*write) {
	var passages []passage
	var hasBegun, seesAborted bool
	for _, r := range t.readers {
		if r.group == group && r.Place == at && t.memberOf(r) != nil {
			passages = append(passages, r.passages...)
			hasBegun = hasBegun || len(r.passages)+len(r.got) > 0
			seesAborted = seesAborted || r.isDirty
		}
	}
	for _, w := range deleted {
		isPassed := slices.ContainsFunc(passages,
			func(p passage) bool { return p.from <= w.Offset && w.Offset < p.to })
		isHidden := w.row.Marker != "" || w.AbortedBy != "" && !seesAborted
		isDeleted := w.Removal != nil && w.Removal.Kind != event.RecordRemoved
		// A group misses only what it would have got, had the record stayed.
		wasAhead := hasBegun && !isPassed && !isHidden
		if !wasAhead || !isDeleted || t.hasRead(group, w.row) {
			continue
		}
		i := slices.IndexFunc(t.Unread, func(u Unread) bool {
			return u.Place == at && u.Group == group && u.Removal == w.Reason()
		})
		if i < 0 {
			i = len(t.Unread)
			t.Unread = append(t.Unread, Unread{Place: at, Group: group, Removal: w.Reason()})
		}
		t.Unread[i].Rows = append(t.Unread[i].Rows, w.row)
	}
}
