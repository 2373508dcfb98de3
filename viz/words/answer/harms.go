package answer

import (
	"cmp"
	"slices"
	"strconv"

	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/sim/audit"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/damage"
	"highwater/viz/words/events"
)

// damage has a finding for each kind and cause of the audit's, and within a kind the largest first.
func (r Run) damage() (list []Finding) {
	groups := damage.Groups(r.ownDamage())
	sorting.Stable(groups,
		func(a, b []world.Damage) int { return cmp.Compare(damage.Count(b), damage.Count(a)) })
	for _, group := range groups {
		d := &group[0]
		f := Finding{Harm: string(d.Kind), Tone: fateview.Bad, Damage: group,
			Reason: string(d.Cause.Reason), Config: d.Cause.Config, client: d.Cause.Group}
		f.Text, f.Cause = damage.Worst(r.Texts, r.Lang, r.World, group)
		f.Cause = sentences(f.Cause, r.copyObstacle(r.StoppedBehind(group)))
		if r.FollowsAbortedCommit(group) {
			f.Cause = sentences(r.say("fate.aborted-commit"), f.Cause)
		}
		f.Short, f.Without = damage.Short(r.Texts, r.Lang, r.World, group)
		switch d.Kind {
		case audit.Blocked:
			f.Harm, f.Tone, f.GoesOn = "unreadable", fateview.Warn, true
		case audit.Reread:
			f.Tone = fateview.Warn
		}
		list = append(list, f)
	}
	return list
}

// ownDamage is what a scene has added on its stage, and what it has found and left wrong.
func (r Run) ownDamage() []world.Damage {
	all := r.World.Damage()
	if r.Before != nil {
		all = conversation.HarmBetween(r.Before, r.World)
		for _, d := range r.Before.Damage() {
			isLike := func(own world.Damage) bool { return own.Kind == d.Kind && own.TP == d.TP }
			if d.Kind == audit.Blocked && !slices.ContainsFunc(all, isLike) &&
				slices.ContainsFunc(r.World.Damage(), isLike) {
				all = append(all, d)
			}
		}
	}
	return slices.DeleteFunc(all,
		func(d world.Damage) bool { return !r.Cast.Topics.Allows(r.TopicName(d.Topic)) })
}

// counted is a finding on the records that a measure has counted since the scene began.
func (r Run) counted(harm, reason string, n int64, key string, args ...any) []Finding {
	if n <= 0 {
		return nil
	}
	n = r.World.Link.Real(n)
	return []Finding{{Harm: harm, Reason: reason, Tone: fateview.Bad, count: n,
		Short: r.say("outcome."+harm, "n", n),
		Text:  events.Capital(r.say(key, append(args, "n", n)...))}}
}

// losses are the records that went with a topic, with a producer's buffer, or ahead of a group.
func (r Run) losses(o *world.Outcome, sections []fate.Section) []Finding {
	earlier := r.earlier()
	return slices.Concat(r.counted("deleted", "no-topic", o.Deleted-earlier.Deleted,
		"cost.deleted"),
		r.dropped(o.Dropped-earlier.Dropped, sections), r.unread(o.Unread-earlier.Unread))
}

// backlogs are the records that a leader has, and that do not get to a consumer.
func (r Run) backlogs(o *world.Outcome) (list []Finding) {
	add := func(harm string, b *world.Backlog) {
		if b.Records > 0 {
			list = append(list, Finding{Harm: harm, Tone: fateview.Warn, GoesOn: true,
				Short: r.incident().Measure(world.MeasureOf(harm), o),
				Text: r.say("outcome.where-"+harm, "parts",
					r.incident().Partitions(b.Partitions)),
				Cause:  r.because(b.Obstacle),
				Reason: string(b.Obstacle.Reason), Config: b.Obstacle.Config,
				topic: r.topicOf(b.Partitions)})
		}
	}
	if len(r.Rows) == 0 && o.Unreadable.Obstacle.Reason != audit.OpenTransaction {
		add("unreadable", &o.Unreadable) // the table names these records, and the damage the others
	}
	add("behind", &o.Behind)
	for _, m := range r.World.Members {
		if last := len(list) - 1; o.Behind.Records > 0 && m.Running && (m.Behind || m.Busy()) &&
			m.Processing.MS() == o.Behind.Obstacle.Value &&
			r.TopicName(m.Topic) == list[last].topic {
			list[last].Cause = sentences(r.say("cost.processing", "client", m.Name,
				"time", m.Processing.MS()), list[last].Cause)
			break
		}
	}
	return list
}

// because is the sentence that names an obstacle. It is empty if there is none.
func (r Run) because(o world.Obstacle) string {
	if o.Reason == "" {
		return ""
	}
	return r.say("outcome.because", "cause", r.obstacle(o))
}

func (r Run) obstacle(o world.Obstacle) string {
	key := "obstacle." + string(o.Reason)
	if timed := "obstacle-until." + string(o.Reason); o.Config != "" && r.Texts.Has(timed) {
		key = timed
	}
	return r.say(key, "broker", int64(o.Broker.Local()), "client", o.Client, "n", o.Value,
		"exception", o.Exception, "setting", o.Config+"="+strconv.FormatInt(o.Value, 10))
}
