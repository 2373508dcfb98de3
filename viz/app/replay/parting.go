package replay

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/counterpart"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/cluster"
)

// namedMax is how many records a sentence names.
const namedMax = 4

// phrase is a text key with its arguments.
type phrase struct {
	key  string
	args []any
}

func say(key string, args ...any) phrase { return phrase{key, args} }

// avoided is the latest damage of a kind that only the original world has, or nil. The kind in
// which the runs part comes first.
func (r *Replay) avoided(original, changed *world.World) (found *world.Damage) {
	remaining := changed.Damage()
	for _, d := range slices.Backward(original.Damage()) {
		sameKind := func(other world.Damage) bool { return other.Kind == d.Kind }
		switch {
		case slices.ContainsFunc(remaining, sameKind):
		case r.Measure != nil && r.Measure.ID == string(d.Kind):
			return &d
		case found == nil:
			found = &d
		}
	}
	return found
}

// Difference names the records that are damaged at a moment of the original run only, and says
// where they are in the other.
func (r *Replay) Difference(texts *i18n.Texts, lang i18n.Lang,
	original, changed *world.World) (sentences []string) {
	d := r.avoided(original, changed)
	if d == nil {
		return nil
	}
	phrases := append([]phrase{describeDamage(original, d)}, instead(original, changed, d)...)
	for _, p := range phrases {
		sentences = append(sentences, texts.Say(lang, p.key, p.args...))
	}
	return sentences
}

// Saved names those of the records that the other run has intact, and their kind of damage.
func (r *Replay) Saved(original, changed *world.World) (kind string, saved []subject.RecordName) {
	d := r.avoided(original, changed)
	if d == nil {
		return "", nil
	}
	runs := counterpart.Between(original, changed)
	for _, record := range d.Records {
		key, value := record.Whole()
		isBlocker := d.Kind == "blocked" && record.Offset == record.Related
		switch {
		case isBlocker || runs.FateOf(d, record).State != counterpart.Intact:
		case d.Kind == "resurrected": // its tombstone stands for it
			saved = append(saved, subject.RecordName{Key: key})
		case value != "":
			saved = append(saved, subject.RecordName{Key: key, Value: value})
		}
	}
	return string(d.Kind), saved
}

// isSaving reports whether the other run has yet to acknowledge a record that the first has lost.
func (r *Replay) isSaving(original, changed *world.World) bool {
	d := r.avoided(original, changed)
	if d == nil || d.Kind != "lost" {
		return false
	}
	runs := counterpart.Between(original, changed)
	return slices.ContainsFunc(d.Records, func(record world.DamagedRecord) bool {
		state := runs.FateOf(d, record).State
		return state == counterpart.Pending || state == counterpart.Written
	})
}

func describeDamage(w *world.World, d *world.Damage) phrase {
	first, count := d.Records[0], int64(0)
	for _, other := range w.Damage() { // two transactions can block the same records
		if other.Kind == d.Kind && other.TP == d.TP && d.Kind != "blocked" {
			count += other.Count
		}
	}
	count = max(count, d.Count)
	return say("fix.with-"+string(d.Kind), "n", count, "records", names(d.Records, count),
		"partition", w.PartName(d.Topic, d.Partition), "record", names(d.Records[:1], 1),
		"key", code(first.Key), "offset", first.Offset, "related", first.Related,
		"broker", cluster.Number(d.Cause.Broker))
}

// instead says where the damaged records are in the other run, as far as that is certain.
func instead(original, fixed *world.World, d *world.Damage) []phrase {
	runs := counterpart.Between(original, fixed)
	switch d.Kind {
	case "lost":
		return whereabouts(runs, d, d.Records)
	case "reordered", "duplicated":
		return whereabouts(runs, d, d.Records[:1])
	case "resurrected":
		fate := runs.FateOf(d, d.Records[0])
		if fate.State == counterpart.Intact && fate.Record.Related >= 0 {
			return []phrase{say("fix.tombstone-kept", "broker", cluster.Number(d.Cause.Broker),
				"offset", fate.Record.Related)}
		}
	case "blocked":
		state, err := lesson.Fact(fixed, d.Cause.Client+".transaction")
		if err != nil || state != "PrepareAbort" && state != "CompleteAbort" ||
			d.Cluster >= len(fixed.Clusters) {
			return nil
		}
		if leader := fixed.Clusters[d.Cluster].LeaderReplica(d.Topic, d.Partition); leader != nil {
			return []phrase{say("fix.transaction-aborted", "name", d.Cause.Client,
				"offset", leader.Log.LastStableOffset())}
		}
	}
	return nil
}

// whereabouts names the records that the other run's leader has, and those still with a producer.
func whereabouts(runs *counterpart.Runs, d *world.Damage,
	records []world.DamagedRecord) (phrases []phrase) {
	var written, pending []world.DamagedRecord
	for _, r := range records {
		switch fate := runs.FateOf(d, r); fate.State {
		case counterpart.Written, counterpart.Intact:
			if !fate.Leaderless {
				written = append(written, fate.Record)
			}
		case counterpart.Pending:
			pending = append(pending, r)
		}
	}
	if n := int64(len(written)); n > 0 {
		phrases = append(phrases, say("fix.written", "n", n, "records", names(written, n),
			"offset", written[0].Offset))
	}
	if n := int64(len(pending)); n > 0 {
		phrases = append(phrases, say("fix.pending", "n", n, "records", names(pending, n)))
	}
	return phrases
}

// names lists the first of count records as KEY=VALUE.
func names(records []world.DamagedRecord, count int64) string {
	var list []string
	for _, r := range records[:min(len(records), namedMax)] {
		value := r.Value
		if r.Tombstone {
			value = "null"
		}
		list = append(list, code(strings.TrimPrefix(r.Key+"="+value, "=")))
	}
	if count > int64(len(list)) {
		return strings.Join(list, ", ") + amount.NBSP + "…"
	}
	return strings.Join(list, ", ")
}

// code sets a user's text in monospace. A backtick would end that.
func code(text string) string { return "`" + strings.ReplaceAll(text, "`", "'") + "`" }
