package damage

import (
	"slices"

	"highwater/core/errcode"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
	"highwater/viz/words/incident"
)

// Kinds are the kinds of damage, worst first.
var Kinds = []string{"lost", "resurrected", "skipped", "duplicated", "reordered", "blocked",
	"reread"}

// maxListed is how many records an item lists, besides the lines that count the others.
const maxListed = 32

// writer makes sentences about one world.
type writer struct {
	texts *i18n.Texts
	lang  i18n.Lang
	world *world.World
}

func (w writer) say(key string, args ...any) string { return w.texts.Say(w.lang, key, args...) }

// Describe returns one item for each kind and cause, worst first.
func Describe(texts *i18n.Texts, lang i18n.Lang, w *world.World) []incident.Damage {
	all, out := w.Damage(), writer{texts, lang, w}
	var items []incident.Damage
	for _, kind := range Kinds {
		var listed int64
		groups := byCause(all, kind)
		for _, entries := range groups {
			items, listed = append(items, out.item(entries)), listed+Count(entries)
		}
		if len(groups) == 0 {
			continue
		}
		if n := Total(w.Counters(), all, kind) - listed; n > 0 {
			last := &items[len(items)-1]
			last.Records = append(last.Records,
				incident.Record{Text: out.say("damage.record.forgotten", "n", n)})
		}
	}
	return items
}

// Announce describes the moment when some damage was first found. Its sentences stay the same
// while the damage grows.
func Announce(texts *i18n.Texts, lang i18n.Lang, w *world.World,
	d world.Damage) (text, cause string) {
	out := writer{texts, lang, w}
	first := only(d, d.Records[0])
	return out.sentence("damage.found."+variant(&d), first), out.cause(first)
}

// byCause groups the entries of one kind by cluster and cause.
func byCause(all []world.Damage, kind string) (groups [][]world.Damage) {
	for _, d := range all {
		if string(d.Kind) != kind {
			continue
		}
		if i := slices.IndexFunc(groups, func(g []world.Damage) bool {
			return g[0].Cluster == d.Cluster && essence(g[0]).Cause == essence(d).Cause
		}); i >= 0 {
			groups[i] = append(groups[i], d)
		} else {
			groups = append(groups, []world.Damage{d})
		}
	}
	return groups
}

// Count is the number of records in some entries.
func Count(entries []world.Damage) (n int64) {
	for i := range entries {
		n += entries[i].Count
	}
	return n
}

// Total returns the counter of a kind of damage or, if it has none, the number of listed records.
func Total(c world.Counters, all []world.Damage, kind string) (listed int64) {
	switch kind {
	case "lost":
		return c.Lost
	case "skipped":
		return c.Skipped
	case "duplicated":
		return c.Duplicated
	case "reordered":
		return c.Reordered
	case "reread":
		return c.Reread
	}
	for i := range all {
		if string(all[i].Kind) == kind {
			listed += all[i].Count
		}
	}
	return listed
}

// variant is the kind, except that records under acks=0 were never acknowledged.
func variant(d *world.Damage) string {
	if d.Kind == "lost" && d.Cause.Acks == 0 {
		return "lost-sent"
	}
	return string(d.Kind)
}

// only narrows damage down to one of its records.
func only(d world.Damage, r world.DamagedRecord) []world.Damage {
	d.Count, d.From, d.To, d.Records = 1, r.Offset, r.Offset+1, []world.DamagedRecord{r}
	return []world.Damage{d}
}

func (w writer) item(entries []world.Damage) incident.Damage {
	first := &entries[0]
	item := incident.Damage{Kind: string(first.Kind), ListLine: "why damage-" + string(first.Kind),
		Text: w.summary(entries), Cause: w.cause(entries)}
	room, several := maxListed, len(w.partitions(entries)) > 1
	for _, d := range entries {
		where := ""
		if several {
			where = w.world.PartName(d.Topic, d.Partition) + ", "
		}
		listed, next := d.Records[:min(len(d.Records), room)], d.Records[0]
		for _, r := range listed {
			text := w.sentence("damage.record."+item.Kind, only(d, r))
			if r.Error != errcode.None {
				text = w.say("damage.record.retried", "text", text, "error", r.Error.String())
			}
			item.Records = append(item.Records,
				incident.Record{Text: where + text, Line: incident.RewindLine(r.At)})
			next = r
		}
		room -= len(listed)
		if n := d.Count - int64(len(listed)); n > 0 {
			text := w.say("damage.record.more", "n", n)
			if d.From >= 0 {
				text = w.say("damage.record.more-to", "n", n, "last", d.To-1)
			}
			item.Records = append(item.Records,
				incident.Record{Text: where + text, Line: incident.RewindLine(next.At)})
		}
	}
	return item
}

// summary says what happened to the records of entries that share a kind and cause.
func (w writer) summary(entries []world.Damage) string {
	key := "damage.text." + variant(&entries[0])
	if len(w.partitions(entries)) > 1 && w.texts.Has(key+"-several") {
		key += "-several"
	}
	if entries[0].Kind == "reread" && repeatsARecord(entries) {
		key += "-often"
	}
	if scale := w.world.Link.Scale; scale > 1 { // the count is scaled, and the offsets are not
		return w.sentence(key, entries) + " " + w.say("acted.bandwidth-scale", "n", scale)
	}
	return w.sentence(key, entries)
}

// repeatsARecord reports whether some entries are known to count one record more than once.
func repeatsARecord(entries []world.Damage) bool {
	type place struct {
		topic, partition, epoch int32
		offset                  int64
	}
	isListed := map[place]bool{}
	for _, d := range entries {
		if d.Count > d.To-d.From {
			return true
		}
		for _, r := range d.Records {
			at := place{topic: d.Topic, partition: d.Partition, epoch: r.Epoch, offset: r.Offset}
			if isListed[at] {
				return true
			}
			isListed[at] = true
		}
	}
	return false
}

// partitions returns the names of the entries' partitions, in order.
func (w writer) partitions(entries []world.Damage) (names []string) {
	byPartition := func(a, b world.Damage) int { return a.TP.Compare(b.TP) }
	for _, d := range sorting.Sorted(slices.Values(entries), byPartition) {
		names = append(names, w.world.PartName(d.Topic, d.Partition))
	}
	return slices.Compact(names)
}

// sentence fills a text with the records of entries that share a kind and cause.
func (w writer) sentence(key string, entries []world.Damage) string {
	d := &entries[0]
	partition := events.List(w.texts, w.lang, w.partitions(entries))
	// What a failover loses has never been in that cluster, and its cause names both.
	if d.Cluster > 0 && (d.Kind != "lost" || d.Cause.Reason != "failover") {
		partition = w.say("damage.in-cluster", "name", partition,
			"letter", cluster.Letter(d.Cluster))
	}
	return w.say(key, "n", w.world.Link.Real(Count(entries)),
		"partition", partition, "group", d.Cause.Group,
		"broker", int64(d.Cause.Broker.Local()), "records", w.records(entries),
		"related", w.related(entries))
}
