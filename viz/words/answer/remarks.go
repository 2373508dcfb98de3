package answer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/text/markup"
	"highwater/viz/words/events"
)

// withRemarks explains a run without harm: what still holds a record or kept it from a consumer,
// and what the run's own settings and faults have decided. The waits and the routine come last.
func (r Run) withRemarks(found []Finding, sections []fate.Section) []Finding {
	isWait := func(f Finding) bool { return f.Harm != "" || f.IsRoutine }
	waits := slices.DeleteFunc(slices.Clone(found), func(f Finding) bool { return !isWait(f) })
	found = slices.DeleteFunc(found, isWait)
	decided, routine := r.settings(slices.Concat(found, waits))
	missed, removed := r.missed(sections)
	held := r.held(sections)
	if held != nil { // a setting's rule may be about to apply
		routine = slices.DeleteFunc(routine, func(f Finding) bool { return f.Reason == "" })
	}
	list := slices.Concat(found,
		remarks(held, missed, r.faults(), r.singleCopies(), r.idleMembers(), decided, removed),
		waits, remarks(routine))
	if n := r.World.Counters().Acknowledged; n > 0 && len(list) == len(routine) && r.isSettled() {
		list = slices.Insert(list, 0, Finding{IsRemark: true, IsRoutine: true,
			Short: r.say("answer.short-fine"),
			Text:  r.say("answer.fine", "n", r.World.Link.Real(n))})
	}
	return list
}

func remarks(lists ...[]Finding) []Finding {
	list := slices.Concat(lists...)
	for i := range list {
		list[i].IsRemark = true
	}
	return list
}

// byKey parts some rows by a key, in the order of their first rows. A zero key leaves a row out.
func byKey[K comparable](rows []*fate.Row, keyOf func(*fate.Row) K) (groups [][]*fate.Row) {
	at := map[K]int{}
	for _, row := range rows {
		key := keyOf(row)
		if key == *new(K) {
			continue
		}
		if _, isKnown := at[key]; !isKnown {
			at[key], groups = len(groups), append(groups, nil)
		}
		groups[at[key]] = append(groups[at[key]], row)
	}
	return groups
}

// held names the obsolete or expired records that a leader still has, by the test that holds them.
func (r Run) held(sections []fate.Section) (list []Finding) {
	for _, s := range sections {
		for _, l := range s.Logs {
			holdOf := func(row *fate.Row) string {
				if c := l.Cells(row)[0]; l.Leader != 0 && c.IsThere() && c.Hold != nil {
					return c.Reason()
				}
				return ""
			}
			for _, rows := range byKey(slices.Concat(s.Lines...), holdOf) {
				f := r.about(rows, "answer.held", "part", r.place(l.Place))
				f.Cause = events.Capital(r.Cell(&l.Cells(rows[0])[0]).Note) + "."
				f.GoesOn = true
				if c := configs.Behind(holdOf(rows[0])); c != nil {
					f.Config, f.Cause = c.Key, sentences(f.Cause, r.ruleOf(c))
				}
				list = append(list, f)
			}
		}
	}
	return list
}

// missed names the records that a consumer has not got, and apart those that were removed first.
func (r Run) missed(sections []fate.Section) (list, removed []Finding) {
	expected := []fate.Bar{fate.ReadByPeer, fate.NotAssigned, fate.WrittenLater, fate.BeganAfter,
		fate.ReadsElsewhere, fate.NotInCluster}
	for _, s := range sections {
		for _, by := range s.Readers {
			missOf := func(row *fate.Row) fate.Miss {
				hasGot := func(in fate.Reader) bool { // in either cluster
					return in.Client == by.Client && in.Times(row) > 0
				}
				if m := s.Missed(&by, row); row.Step > 0 && !slices.Contains(expected, m.Bar) &&
					m != (fate.Miss{Bar: fate.NotReached}) &&
					!slices.ContainsFunc(s.Readers, hasGot) {
					return m
				}
				return fate.Miss{}
			}
			for _, rows := range byKey(slices.Concat(s.Lines...), missOf) {
				client, miss := r.World.Name(by.Client), missOf(rows[0])
				f := r.about(rows, "answer.missed", "client", client, "part", r.place(by.Place))
				f.Cause, f.client = r.say("answer.missed-why", "why", r.Miss(miss)), client
				f.GoesOn = miss.Pass == "" && miss.Bar != fate.WasRemoved
				if miss.Bar == fate.WasRemoved {
					removed = append(removed, f)
				} else {
					list = append(list, f)
				}
			}
		}
	}
	return slices.DeleteFunc(list, r.isOffStage), slices.DeleteFunc(removed, r.isOffStage)
}

func (r Run) singleCopies() []Finding {
	parts := r.World.Outcome().SingleCopy
	if len(parts) == 0 || r.isOffStage(Finding{topic: r.topicOf(parts)}) {
		return nil
	}
	return []Finding{{GoesOn: true, Config: "min.insync.replicas",
		Short: r.say("answer.short-single-copy"),
		Text:  r.say("outcome.single-copy", "parts", r.incident().Partitions(parts))}}
}

// idleMembers names the members for which a stable group has no partition left.
func (r Run) idleMembers() (list []Finding) {
	for i := range r.World.Members {
		m := &r.World.Members[i]
		g := r.World.Group(m.Cluster, m.Group)
		if !m.Running || len(m.Owned) > 0 || g == nil || g.Session(m) == nil ||
			g.State() != "Stable" {
			continue
		}
		var members, partitions int
		for j := range r.World.Members {
			if other := &r.World.Members[j]; other.Cluster == m.Cluster && g.Session(other) != nil {
				members, partitions = members+1, partitions+len(other.Owned)
			}
		}
		if 0 < partitions && partitions < members {
			list = append(list, Finding{client: m.Name, Cause: r.say("answer.idle-rule"),
				Text: r.say("answer.idle", "client", m.Name, "group", m.Group)})
		}
	}
	return slices.DeleteFunc(list, r.isOffStage)
}

// IsFault reports whether a step is that of a command which breaks something.
func IsFault(step event.Step) bool {
	// A send can meet a fault that an earlier command has left waiting.
	sends := func(e event.Event) bool { return e.Kind == event.Sent || e.Kind == event.Appended }
	return step.Cause.Kind == event.CauseLine && slices.ContainsFunc(step.Events,
		func(e event.Event) bool {
			return e.Kind == event.BrokerDown || e.Kind == event.BrokerPaused ||
				e.Kind == event.ClientGone || e.Why == why.ConsumerCrashed ||
				e.Why == why.QuorumLost ||
				e.Kind == event.Faulted && !heals(&e) && !slices.ContainsFunc(step.Events, sends)
		})
}

func heals(e *event.Event) bool {
	return e.Why == why.LinkHealed ||
		e.Why == why.FollowerDelayed && eventview.FollowerDelay(e).DelayMS == 0
}

// faults says that the run's faults have harmed no record, and what Kafka did after the first.
func (r Run) faults() []Finding {
	const namedMax, toldMax = 3, 3
	var commands, followed []string
	began := api.Never
	for n := 1; n <= r.Last; n++ {
		if step := r.Timeline.Step(n); step.At >= r.since() && IsFault(step) {
			commands, began = append(commands, markup.Code(step.Cause.Line)), min(began, step.At)
		}
	}
	if commands == nil {
		return nil
	}
	for _, n := range r.World.Notables().List {
		if n.At >= began && !n.Recurs && len(followed) < toldMax && decides(&n.Event) {
			text, _ := r.incident().Notable(&n)
			followed = append(followed, text)
		}
	}
	if len(r.World.Net.Pending()) > 0 {
		followed = append(followed, r.say("answer.unmet"))
	}
	commands = slices.Compact(commands)
	if len(commands) > namedMax {
		commands = append(commands[:namedMax-1], r.say("answer.other-faults"))
	}
	key := "answer.faults"
	if !r.isSettled() {
		key = "answer.faults-open"
	}
	return []Finding{{Short: r.say("answer.short-fine"), Cause: sentences(followed...),
		IsRoutine: true,
		Text:      r.say(key, "list", events.List(r.Texts, r.Lang, commands))}}
}

// isSettled reports whether every record's fate is known: a loss shows only once a partition has a
// leader again.
func (r Run) isSettled() bool {
	return !slices.ContainsFunc(r.Rows, func(row *fate.Row) bool {
		leader, _ := r.World.ActiveLeader(row.Cluster, row.TP())
		return row.Answer.Told == fate.Waiting || leader == 0 && row.Offset >= 0
	})
}

// decides reports whether an event is Kafka's answer to a fault, and not the fault itself.
func decides(e *event.Event) bool {
	return e.Kind == event.LeaderChanged || e.Kind == event.ISRChanged ||
		e.Kind == event.Truncated || e.Kind == event.MemberLeft || e.Kind == event.TxnState
}
