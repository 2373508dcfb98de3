package answer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/text/markup"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/events"
	"highwater/viz/words/fates"
	"highwater/viz/words/incident"
)

// ofRecords is what only the table of fates shows of some records.
func (r Run) ofRecords(sections []fate.Section) []Finding {
	list := slices.Concat(r.wiped(), r.setUp(), r.gaps(), r.staleValues(), r.conflicts(sections),
		r.staleTables(), r.missedDeletes(sections), r.abortedInputs(), r.movedKeys(sections),
		r.uncommitted(sections),
		r.dirtyReads(sections), r.failedUploads(), r.repeats(sections), r.stableStarts(),
		r.reprieves())
	if r.TimedOut > 0 {
		list = append(list, Finding{Harm: "aborted", Tone: fateview.Warn,
			Text: r.say("fate.timed-out", "n", r.TimedOut), Config: "transaction.timeout.ms",
			Short: r.say("answer.short-timed-out", "n", r.TimedOut)})
	}
	return list
}

// about is a finding on some rows. Its text has a key, and its short forms that key with "-short"
// and "-without".
func (r Run) about(rows []*fate.Row, key string, args ...any) Finding {
	args = append(args, "records", r.named(rows), "n", min(len(rows), 2))
	f := Finding{Text: events.Capital(r.say(key, args...)),
		topic: r.TopicName(rows[0].Partition.Topic)}
	if r.Texts.Has(key + "-short") {
		f.Short = r.say(key+"-short", args...)
	}
	if r.Texts.Has(key + "-without") {
		f.Without = r.say(key+"-without", args...)
	}
	return f
}

// as gives a finding its harm, tone and cause.
func (f Finding) as(harm string, tone fateview.Tone, cause string) Finding {
	f.Harm, f.Tone, f.Cause = harm, tone, cause
	return f
}

// named names the first of some records, and counts the others.
func (r Run) named(rows []*fate.Row) string {
	first := rows[0]
	name := fates.Name(&first.Record)
	isFiller := first.Value == "" || fates.Label(first.Value) != first.Value
	if first.Key+first.Marker == "" && isFiller && !first.Tombstone {
		name = r.say("answer.unnamed")
	}
	if len(rows) == 1 {
		return name
	}
	return r.say("turn.records-more", "list", name, "n", len(rows)-1)
}

// place names a partition, with its cluster if there are several.
func (r Run) place(at fate.Place) string {
	name := markup.Code(r.World.PartName(at.Topic, at.Partition))
	if len(r.World.Clusters) == 1 {
		return name
	}
	return r.say("damage.in-cluster", "name", name, "letter", cluster.Letter(at.Cluster))
}

func placeOf(broker api.NodeID, e *event.Event) fate.Place {
	return fate.Place{Cluster: broker.Cluster(), TP: api.TP{Topic: e.Topic, Partition: e.Part}}
}

// rowsOf lists those of some sections that a test accepts, or is nil.
func rowsOf(sections []fate.Section, isWanted func(*fate.Row) bool) (rows []*fate.Row) {
	for _, s := range sections {
		for _, row := range slices.Concat(s.Lines...) {
			if isWanted(row) {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

func (r Run) wiped() []Finding {
	if len(r.Wiped) == 0 {
		return nil
	}
	return []Finding{r.about(r.Wiped, "fate.wiped").as("lost", fateview.Bad, "")}
}

// removal says what has removed some records, or is empty.
func (r Run) removal(reason string) string {
	if key := "fate.by-" + reason; r.Texts.Has(key) {
		return r.say("fate.gap-removal", "by", r.say(key))
	}
	return ""
}

func (r Run) gaps() (list []Finding) {
	for _, gap := range r.Gaps {
		list = append(list, r.about(gap.Rows, "fate.gap", "part", r.place(gap.Source),
			"target", cluster.Letter(gap.Target)).as("", fateview.Bad,
			sentences(r.removal(gap.Removal), r.copyObstacle(gap.Obstacle))))
	}
	return list
}

// unread names the records that were deleted ahead of a group. Without a table it counts them.
func (r Run) unread(count int64) (list []Finding) {
	if len(r.Rows) == 0 {
		return r.counted("skipped", "deleted-unread", count, "outcome.where-unread")
	}
	for _, u := range r.Unread {
		f := r.about(u.Rows, "fate.unread", "part", r.place(u.Place), "group", u.Group)
		f.Reason, f.client = "deleted-unread", u.Group
		list = append(list, f.as("skipped", fateview.Bad, r.removal(u.Removal)))
	}
	return list
}

// dropped does the same for the records that have ended with their producer's process.
func (r Run) dropped(count int64, sections []fate.Section) []Finding {
	rows := rowsOf(sections,
		func(row *fate.Row) bool { return row.Answer.Told == fate.Abandoned && row.Offset < 0 })
	if rows == nil {
		return r.counted("dropped", "buffer-dropped", count, "outcome.where-dropped")
	}
	isUnwritten := func(row *fate.Row) bool {
		return !slices.ContainsFunc(r.Rows, func(again *fate.Row) bool {
			return again.Offset >= 0 && again.At >= row.At && again.Text() == row.Text()
		})
	}
	f := r.about(rows, "fate.abandoned").as("dropped", fateview.Bad, "")
	f.Reason = "buffer-dropped"
	if !slices.ContainsFunc(rows, isUnwritten) {
		f = r.about(rows, "answer.sent-anew")
	}
	return []Finding{f}
}

// staleValues has one finding for each partition in which a key ends with its older value.
func (r Run) staleValues() (list []Finding) {
	for rest := slices.Clone(r.StaleValues); len(rest) > 0; {
		first, count := rest[0], len(rest)
		rest = slices.DeleteFunc(rest,
			func(s fate.StaleValue) bool { return s.Place == first.Place })
		f := r.about([]*fate.Row{first.Older}, "fate.stale", "part", r.place(first.Place),
			"key", markup.Code(fates.Label(first.Older.Key)), "offset", first.Offset,
			"record", fates.Name(&first.Older.Record), "later", fates.Name(&first.Newer.Record))
		if others := count - len(rest) - 1; others > 0 {
			f.Text += " " + r.say("fate.moved-more", "n", others)
		}
		list = append(list, f.as("", fateview.Bad, ""))
	}
	return list
}

func (r Run) abortedInputs() (list []Finding) {
	for _, input := range r.AbortedInputs {
		list = append(list, r.about(input.Rows, "fate.aborted-input", "group", input.Group,
			"part", r.place(input.Place)).as("", fateview.Bad, r.say("fate.aborted-input-rule")))
	}
	return list
}

// uncommitted names the acknowledged records that an obstacle keeps above a high watermark.
func (r Run) uncommitted(sections []fate.Section) (list []Finding) {
	isUncommitted := func(c fate.Cell) bool { return c.State == fate.Uncommitted }
	for i, s := range sections {
		for _, l := range s.Logs {
			obstacle := r.World.CommitObstacle(l.Cluster, l.TP)
			rows := rowsOf(sections[i:i+1], func(row *fate.Row) bool {
				isSent := row.Answer.Told == fate.OK || row.Answer.Told == fate.Unacknowledged
				return isSent && slices.ContainsFunc(l.Cells(row), isUncommitted)
			})
			if l.Leader != 0 && obstacle.Reason != "" && rows != nil {
				f := r.about(rows, "fate.unreadable", "part", r.place(l.Place))
				f.GoesOn, f.Reason, f.Config = true, string(obstacle.Reason), obstacle.Config
				list = append(list, f.as("unreadable", fateview.Warn, r.because(obstacle)))
			}
		}
	}
	return list
}

func (r Run) failedUploads() (list []Finding) {
	for _, e := range r.FailedUploads {
		list = append(list, Finding{Tone: fateview.Warn, topic: r.TopicName(e.Topic),
			Reason: e.Why.Key(),
			Text: r.say("fate.failed-upload", "part", r.place(placeOf(e.Node, &e)),
				"offset", e.From),
			Short: r.say("fate.failed-upload-short"), Cause: r.say("fate.failed-upload-rule")})
	}
	return list
}

// repeats names the records that idempotence has kept from being written again, and those that
// only look like duplicates.
func (r Run) repeats(sections []fate.Section) (list []Finding) {
	if rows := rowsOf(sections, func(row *fate.Row) bool {
		return row.Journey.WasRecognised && row.Journey.Appends == 1 && !row.HasDuplicate()
	}); rows != nil {
		f := r.about(rows, "fate.recognised")
		f.Cause, f.Config = r.say("fate.recognised-rule"), "enable.idempotence"
		f.Reason = why.SequenceDuplicate.Key()
		list = append(list, f)
	}
	tone := fateview.Plain
	if rows := rowsOf(sections, func(row *fate.Row) bool {
		earlier := r.lookAlike(row)
		if earlier != nil &&
			(earlier.Answer.Told == fate.Failed || earlier.ID.Life != row.ID.Life) {
			tone = fateview.Warn // its application has probably tried again
		}
		return earlier != nil
	}); rows != nil {
		f := r.about(rows, "answer.alike", "part",
			markup.Code(r.TopicName(rows[0].Partition.Topic)))
		f.IsRemark = tone == fateview.Plain
		list = append(list, f.as("", tone, r.say("answer.alike-rule")))
	}
	return list
}

// lookAlike is the record with the same key and value that an earlier command has written, or nil.
func (r Run) lookAlike(row *fate.Row) *fate.Row {
	const rowsMax = 1000 // of more, no reader has typed each
	if !row.Journey.Repeats || row.Journey.IsFromOutbox || row.Harms != nil ||
		len(r.Rows) > rowsMax || len(r.World.Traffic) > 0 {
		return nil
	}
	for _, earlier := range slices.Backward(r.Rows) {
		if earlier.Offset >= 0 && earlier.Offset < row.Offset && earlier.Text() == row.Text() &&
			earlier.Partition == row.Partition && earlier.Harms == nil {
			if earlier.At == row.At {
				return nil
			}
			return earlier
		}
	}
	return nil
}

// reprieves names the records that a change of config has saved from the next retention check.
func (r Run) reprieves() (list []Finding) {
	for _, saved := range fate.Reprieves(r.Table) {
		f := r.about(saved.Rows, "fate.reprieve", "part", r.place(saved.Place),
			"clock", incident.Clock(saved.At))
		f.Cause = r.say("fate.reprieve-rule", "time", saved.CheckEvery.MS())
		list = append(list, f)
	}
	return list
}

func (r Run) stableStarts() (list []Finding) {
	for _, e := range r.StableStarts {
		list = append(list, Finding{Cause: r.say("fate.stable-start-rule"),
			Text: r.say("fate.stable-start", "client", r.World.Name(e.Node),
				"part", r.place(placeOf(e.Peer, &e)), "offset", e.To)})
	}
	return list
}

// movedKeys tells of a key whose records have gone to two partitions, above all of its tombstone.
func (r Run) movedKeys(sections []fate.Section) []Finding {
	part := func(row *fate.Row) string {
		return r.World.PartName(row.Partition.Topic, row.Partition.Index)
	}
	if stray := r.StrayTombstones(sections); stray != nil {
		value := stray[0].Value
		f := r.about([]*fate.Row{value}, "fate.stray", "record", fates.Name(&value.Record),
			"part", part(value), "other", part(stray[0].Tombstone))
		if len(stray) > 1 {
			f.Text += " " + r.say("fate.stray-more", "n", len(stray)-1)
		}
		return []Finding{f.as("", fateview.Bad, r.say("fate.stray-rule"))}
	}
	moved := r.MovedKeys()
	if moved == nil {
		return nil
	}
	first, later := moved[0].First, moved[0].Later
	f := r.about([]*fate.Row{first}, "fate.moved", "record", fates.Name(&first.Record),
		"later", fates.Name(&later.Record), "part", part(first), "other", part(later))
	f = f.as("", fateview.Warn, r.say("fate.moved-rule"))
	if first.Partitions != later.Partitions && first.Partitions > 0 {
		f.Cause = sentences(r.say("fate.moved-count", "n", first.Partitions,
			"later", later.Partitions), f.Cause)
	}
	if len(moved) > 1 {
		f.Text += " " + r.say("fate.moved-more", "n", len(moved)-1)
	}
	return []Finding{f}
}

// conflicts tells of two logs that give different records.
func (r Run) conflicts(sections []fate.Section) (list []Finding) {
	for i := range sections {
		for _, c := range sections[i].Conflicts() {
			key, args := "fate.conflict-missed", []any{"log", r.LogName(c.Giving),
				"m", r.Number(c.Giving)}
			if c.Aborting != nil {
				key, args = "fate.conflict-aborted", append(args, "other", r.LogName(c.Aborting),
					"k", r.Number(c.Aborting))
			}
			f := r.about(c.Rows, key, args...).as("", fateview.Bad, r.dirtyCopier(c))
			if c.Aborting == nil || c.Aborting.Cluster == c.Giving.Cluster {
				// After which a tombstone or a marker can be missed.
				f.Config = "delete.retention.ms"
			}
			list = append(list, f)
		}
	}
	return list
}

// dirtyCopier names a MirrorMaker that passes aborted records between the logs of a conflict.
func (r Run) dirtyCopier(c fate.Conflict) string {
	for _, m := range r.World.Makers {
		if c.Aborting != nil && m.Ends[mirrormaker.Source] == c.Aborting.Cluster &&
			m.Ends[mirrormaker.Target] == c.Giving.Cluster && !m.Worker.Config.ReadCommitted {
			return r.say("fate.conflict-maker")
		}
	}
	return ""
}

// setUp has the warnings that explain why a history has other topics or records than expected.
func (r Run) setUp() (list []Finding) {
	for _, note := range r.Surprises() {
		list = append(list, Finding{Text: note.Text, Cause: note.Detail, Tone: note.Tone})
	}
	return list
}
