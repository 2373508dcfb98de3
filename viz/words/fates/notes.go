package fates

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirrormaker"
	"highwater/explain/fate"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/story"
	"highwater/viz/words/damage"
	"highwater/viz/words/events"
	"highwater/viz/words/incident"
)

// Findings says what has happened to records, the gravest first: some groups of damage, the
// conflicts between logs, the errors, and what only explains a cell. The waits come last. A cause
// is given only if the run has recorded one.
func (w Words) Findings(harms [][]world.Damage, sections []fate.Section) (notes []fateview.Note) {
	for _, group := range harms {
		summary, cause := damage.Worst(w.Texts, w.Lang, w.World, group)
		if obstacle := w.copyObstacle(w.StoppedBehind(group)); obstacle != "" {
			cause += " " + obstacle
		}
		if w.FollowsAbortedCommit(group) {
			cause = w.say("fate.aborted-commit") + " " + cause
		}
		notes = append(notes, fateview.Note{Text: summary, Detail: cause, Tone: fateview.Bad})
	}
	if len(w.Wiped) > 0 {
		notes = append(notes, fateview.Note{Tone: fateview.Bad,
			Text: w.say("fate.wiped", "records", w.named(w.Wiped))})
	}
	notes = slices.Concat(notes, w.uncreated(), w.autoCreated(), w.suspendedTraffic(),
		w.unheard(), w.gaps(), w.staleValues())
	for i := range sections {
		for _, c := range sections[i].Conflicts() {
			notes = append(notes, fateview.Note{Text: w.conflict(c), Tone: fateview.Bad,
				Detail: w.dirtyCopier(c)})
		}
	}
	notes = slices.Concat(notes, w.staleTables(), w.abortedInputs(), w.abandoned(sections))
	if stray := w.StrayTombstones(sections); stray != nil {
		notes = append(notes, w.strayTombstones(stray))
	} else if moved := w.MovedKeys(); moved != nil {
		notes = append(notes, w.movedKeys(moved))
	}
	if w.TimedOut > 0 {
		notes = append(notes,
			fateview.Note{Text: w.say("fate.timed-out", "n", w.TimedOut), Tone: fateview.Warn})
	}
	notes = append(notes, w.unread()...)
	for cost, cause := range incident.Costs(w.incident()) {
		notes = append(notes, fateview.Note{Text: cost, Detail: cause, Tone: fateview.Warn})
	}
	return slices.Concat(notes, w.earlyStops(), w.uncommitted(sections), w.failures(),
		w.failedUploads(), w.recognisedRetries(sections), w.stableStarts(), w.reprieves(),
		w.Delays())
}

// Delays says which clients have had to wait, and why.
func (w Words) Delays() (notes []fateview.Note) {
	for wait, cause := range incident.Delays(w.incident()) {
		notes = append(notes, fateview.Note{Text: wait, Detail: cause})
	}
	return notes
}

// Keeping says what keeps or removes the records, unless some finding is a harm or a warning.
func (w Words) Keeping(findings []fateview.Note) (notes []fateview.Note) {
	isHarm := func(n fateview.Note) bool { return n.Tone != fateview.Plain }
	if slices.ContainsFunc(findings, isHarm) {
		return nil
	}
	for _, text := range w.incident().Keeping() {
		notes = append(notes, fateview.Note{Text: text})
	}
	return notes
}

func (w Words) incident() incident.Words {
	return incident.Words{Texts: w.Texts, Lang: w.Lang, World: w.World}
}

// named names the first of some records, and counts the others.
func (w Words) named(rows []*fate.Row) string {
	if len(rows) == 1 {
		return Name(&rows[0].Record)
	}
	return w.say("turn.records-more", "list", Name(&rows[0].Record), "n", len(rows)-1)
}

// place names a partition, with its cluster if there are several.
func (w Words) place(at fate.Place) string {
	name := code(w.World.PartName(at.Topic, at.Partition))
	if len(w.World.Clusters) == 1 {
		return name
	}
	return w.say("damage.in-cluster", "name", name, "letter", cluster.Letter(at.Cluster))
}

// copyObstacle says what was in the way of a copy at an earlier moment. It is empty if nothing was.
func (w Words) copyObstacle(reason string) string {
	if key := "fate.copy-" + reason; w.Texts.Has(key) {
		return w.say(key)
	}
	return ""
}

// earlyStops says why records that were acknowledged before a failover are stranded.
func (w Words) earlyStops() (notes []fateview.Note) {
	for _, m := range w.World.Mirroring() {
		if m.StoppedEarly {
			cause := w.incident().EarlyStop(&m) + " " +
				w.copyObstacle(fate.StrandedBehind(w.Table, &m))
			text := w.say("fate.stopped-early", "name", m.Name, "target", cluster.Letter(m.Target))
			notes = append(notes,
				fateview.Note{Tone: fateview.Warn, Text: text, Detail: strings.TrimSpace(cause)})
		}
	}
	return notes
}

// removalOfUncopied says what has removed records from a source, and what kept them uncopied.
func (w Words) removalOfUncopied(removal, obstacle string) string {
	detail := w.copyObstacle(obstacle)
	if key := "fate.by-" + removal; w.Texts.Has(key) {
		detail = strings.TrimSpace(w.say("fate.gap-removal", "by", w.say(key)) + " " + detail)
	}
	return detail
}

func (w Words) gaps() (notes []fateview.Note) {
	for _, gap := range w.Gaps {
		detail := w.removalOfUncopied(gap.Removal, gap.Obstacle)
		notes = append(notes, fateview.Note{Tone: fateview.Bad, Detail: detail,
			Text: w.say("fate.gap", "records", w.named(gap.Rows), "part", w.place(gap.Source),
				"target", cluster.Letter(gap.Target), "n", min(len(gap.Rows), 2))})
	}
	return notes
}

// unread names the records that were deleted ahead of a group.
func (w Words) unread() (notes []fateview.Note) {
	for _, u := range w.Unread {
		note := fateview.Note{Tone: fateview.Warn,
			Text: w.say("fate.unread", "records", w.named(u.Rows), "part", w.place(u.Place),
				"group", u.Group, "n", min(len(u.Rows), 2))}
		if key := "fate.by-" + u.Removal; w.Texts.Has(key) {
			note.Detail = w.say("fate.gap-removal", "by", w.say(key))
		}
		notes = append(notes, note)
	}
	return notes
}

// staleValues has one note for each partition in which a key ends with its older value.
func (w Words) staleValues() (notes []fateview.Note) {
	for rest := slices.Clone(w.StaleValues); len(rest) > 0; {
		first, count := rest[0], len(rest)
		rest = slices.DeleteFunc(rest,
			func(s fate.StaleValue) bool { return s.Place == first.Place })
		note := fateview.Note{Tone: fateview.Bad,
			Text: w.say("fate.stale", "key", code(Label(first.Older.Key)),
				"part", w.place(first.Place), "record", Name(&first.Older.Record),
				"offset", first.Offset, "later", Name(&first.Newer.Record))}
		if others := count - len(rest) - 1; others > 0 {
			note.Text += " " + w.say("fate.moved-more", "n", others)
		}
		notes = append(notes, note)
	}
	return notes
}

func (w Words) abortedInputs() (notes []fateview.Note) {
	for _, input := range w.AbortedInputs {
		notes = append(notes, fateview.Note{Tone: fateview.Bad,
			Text: w.say("fate.aborted-input", "group", input.Group, "records", w.named(input.Rows),
				"part", w.place(input.Place), "n", min(len(input.Rows), 2)),
			Detail: w.say("fate.aborted-input-rule")})
	}
	return notes
}

// abandoned names the records that have ended with their producer's process.
func (w Words) abandoned(sections []fate.Section) []fateview.Note {
	var rows []*fate.Row
	for _, s := range sections {
		for _, row := range slices.Concat(s.Lines...) {
			if row.Answer.Told == fate.Abandoned && row.Offset < 0 {
				rows = append(rows, row)
			}
		}
	}
	if rows == nil {
		return nil
	}
	return []fateview.Note{{Tone: fateview.Warn,
		Text: w.say("fate.abandoned", "records", w.named(rows), "n", min(len(rows), 2))}}
}

// uncommitted names the acknowledged records that an obstacle keeps above a high watermark.
func (w Words) uncommitted(sections []fate.Section) (notes []fateview.Note) {
	isUncommitted := func(c fate.Cell) bool { return c.State == fate.Uncommitted }
	for _, s := range sections {
		for _, l := range s.Logs {
			obstacle := w.World.CommitObstacle(l.Cluster, l.TP)
			if l.Leader == 0 || obstacle.Reason == "" {
				continue
			}
			rows := slices.DeleteFunc(slices.Concat(s.Lines...), func(row *fate.Row) bool {
				isSent := row.Answer.Told == fate.OK || row.Answer.Told == fate.Unacknowledged
				return !isSent || !slices.ContainsFunc(l.Cells(row), isUncommitted)
			})
			if len(rows) > 0 {
				notes = append(notes, fateview.Note{Tone: fateview.Warn,
					Text: w.say("fate.unreadable", "records", w.named(rows),
						"part", w.place(l.Place), "n", min(len(rows), 2)),
					Detail: w.incident().Because(obstacle)})
			}
		}
	}
	return notes
}

func (w Words) failedUploads() (notes []fateview.Note) {
	for _, e := range w.FailedUploads {
		at := fate.Place{Cluster: e.Node.Cluster(), TP: api.TP{Topic: e.Topic, Partition: e.Part}}
		notes = append(notes, fateview.Note{Tone: fateview.Warn,
			Text:   w.say("fate.failed-upload", "part", w.place(at), "offset", e.From),
			Detail: w.say("fate.failed-upload-rule")})
	}
	return notes
}

// recognisedRetries names the records that idempotence has kept from being written again.
func (w Words) recognisedRetries(sections []fate.Section) []fateview.Note {
	var rows []*fate.Row
	for _, s := range sections {
		for _, row := range slices.Concat(s.Lines...) {
			if row.Journey.WasRecognised && row.Journey.Appends == 1 && !row.HasDuplicate() {
				rows = append(rows, row)
			}
		}
	}
	if rows == nil {
		return nil
	}
	return []fateview.Note{{Detail: w.say("fate.recognised-rule"),
		Text: w.say("fate.recognised", "records", w.named(rows), "n", min(len(rows), 2))}}
}

// reprieves names the records that a change of config has saved from the next retention check.
func (w Words) reprieves() (notes []fateview.Note) {
	for _, r := range fate.Reprieves(w.Table) {
		notes = append(notes, fateview.Note{
			Text: w.say("fate.reprieve", "records", w.named(r.Rows), "n", min(len(r.Rows), 2),
				"part", w.place(r.Place), "clock", incident.Clock(r.At)),
			Detail: w.say("fate.reprieve-rule", "time", r.CheckEvery.MS())})
	}
	return notes
}

func (w Words) stableStarts() (notes []fateview.Note) {
	for _, e := range w.StableStarts {
		at := fate.Place{Cluster: e.Peer.Cluster(), TP: api.TP{Topic: e.Topic, Partition: e.Part}}
		notes = append(notes, fateview.Note{Detail: w.say("fate.stable-start-rule"),
			Text: w.say("fate.stable-start", "client", w.World.Name(e.Node), "part", w.place(at),
				"offset", e.To)})
	}
	return notes
}

func (w Words) strayTombstones(stray []fate.StrayTombstone) fateview.Note {
	value, tombstone := stray[0].Value.Partition, stray[0].Tombstone.Partition
	note := fateview.Note{Tone: fateview.Bad, Detail: w.say("fate.stray-rule"),
		Text: w.say("fate.stray", "record", Name(&stray[0].Value.Record),
			"part", w.World.PartName(value.Topic, value.Index),
			"other", w.World.PartName(tombstone.Topic, tombstone.Index))}
	if len(stray) > 1 {
		note.Text += " " + w.say("fate.stray-more", "n", len(stray)-1)
	}
	return note
}

func (w Words) movedKeys(moved []fate.MovedKey) fateview.Note {
	first, later := moved[0].First, moved[0].Later
	note := fateview.Note{Tone: fateview.Warn, Detail: w.say("fate.moved-rule"),
		Text: w.say("fate.moved", "record", Name(&first.Record), "later", Name(&later.Record),
			"part", w.World.PartName(first.Partition.Topic, first.Partition.Index),
			"other", w.World.PartName(later.Partition.Topic, later.Partition.Index))}
	if first.Partitions != later.Partitions && first.Partitions > 0 {
		note.Detail = w.say("fate.moved-count", "n", first.Partitions, "later", later.Partitions) +
			" " + note.Detail
	}
	if len(moved) > 1 {
		note.Text += " " + w.say("fate.moved-more", "n", len(moved)-1)
	}
	return note
}

func (w Words) staleTables() (notes []fateview.Note) {
	for _, text := range StaleTables(w.Texts, w.Lang, w.World) {
		notes = append(notes, fateview.Note{Tone: fateview.Bad, Text: text})
	}
	return notes
}

// StaleTables has a sentence for each consumer whose own table keeps a deleted key.
func StaleTables(texts *i18n.Texts, lang i18n.Lang, w *world.World) (sentences []string) {
	for i := range w.Members {
		m := &w.Members[i]
		kept := w.RevivedIn(m)
		if len(kept) == 0 {
			continue
		}
		records := code(Label(kept[0].Key) + "=" + Label(kept[0].Value))
		if len(kept) > 1 {
			records = texts.Say(lang, "turn.records-more", "list", records, "n", len(kept)-1)
		}
		sentences = append(sentences,
			texts.Say(lang, "fate.stale-table", "client", m.Name, "records", records))
	}
	return sentences
}

func (w Words) conflict(c fate.Conflict) string {
	records := w.named(c.Rows)
	if c.Aborting == nil {
		return events.Capital(w.say("fate.conflict-missed", "records", records,
			"log", w.LogName(c.Giving), "n", w.Number(c.Giving)))
	}
	return events.Capital(w.say("fate.conflict-aborted", "records", records,
		"log", w.LogName(c.Giving), "n", w.Number(c.Giving),
		"other", w.LogName(c.Aborting), "m", w.Number(c.Aborting)))
}

// dirtyCopier names a MirrorMaker that passes aborted records between the logs of a conflict.
func (w Words) dirtyCopier(c fate.Conflict) string {
	for _, m := range w.World.Makers {
		if c.Aborting != nil && m.Ends[mirrormaker.Source] == c.Aborting.Cluster &&
			m.Ends[mirrormaker.Target] == c.Giving.Cluster && !m.Worker.Config.ReadCommitted {
			return w.say("fate.conflict-maker")
		}
	}
	return ""
}

// why words an event's reason. A reason whose general text lists several cases, says what may
// follow, or tells a passing state in the present tense, has another one here.
func (w Words) why(e event.Event) string {
	key := "fate.why-" + e.Why.Key()
	if !w.Texts.Has(key) {
		key = "why." + e.Why.Key()
	}
	text, _ := story.Sourced(w.say(key, story.LocalArgs(w.Texts, w.Lang, w.World, e)...))
	return text
}

// ShortcutNotes name the simplifications that the history has run into.
func (w Words) ShortcutNotes() (notes []fateview.Note) {
	for _, s := range w.Shortcuts {
		notes = append(notes, fateview.Note{Text: w.say("fate.shortcut"),
			Detail: w.say("fate.shortcut-" + string(s))})
	}
	return notes
}
