package fates

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/events"
)

// How much of the compared rows a card has room for: its sentences, and in each of those the
// records that it names and the aspects that it tells.
const sentencesMax, namesMax, clausesMax = 3, 3, 3

// Ending is how some records end in one of two runs.
type Ending struct {
	Sentences []string
	// Tone is that of the worst that has happened to them, or empty.
	Tone fateview.Tone
}

// Endings words compared rows for the table's own run and for the other. Both have a sentence for
// the same records, so that they can be read side by side. Rows that end alike share one.
func (w Words) Endings(rows []fate.ComparedRow) (own, other Ending) {
	type pair struct{ own, other string }
	var order []pair
	names, untold := map[pair][]*fate.Record{}, 0
	namesPlaces := hasSeveralPlaces(rows)
	for i := range rows {
		row := worthSaying(rows[i])
		swapped := swap(row)
		texts := pair{own: w.ending(&row, namesPlaces), other: w.ending(&swapped, namesPlaces)}
		if names[texts] == nil {
			order = append(order, texts)
		}
		if row.Differences != nil && slices.Index(order, texts) >= sentencesMax {
			untold++
		}
		names[texts] = append(names[texts], &rows[i].Record)
		own.Tone, other.Tone = worseTone(own.Tone, &row), worseTone(other.Tone, &swapped)
	}
	for _, texts := range order[:min(len(order), sentencesMax)] {
		records := w.someOf(names[texts])
		own.Sentences = append(own.Sentences,
			w.say("ending.row", "records", records, "text", texts.own))
		other.Sentences = append(other.Sentences,
			w.say("ending.row", "records", records, "text", texts.other))
	}
	if untold > 0 {
		own.Sentences = append(own.Sentences, w.say("ending.untold", "n", untold))
	}
	return own, other
}

func hasSeveralPlaces(rows []fate.ComparedRow) bool {
	places := map[fate.Place]bool{}
	for _, row := range rows {
		for _, d := range slices.Concat(row.Differences, row.Shared) {
			if d.Aspect == fate.Copies {
				places[d.Place] = true
			}
		}
	}
	return len(places) > 1
}

// worthSaying leaves out what both runs share, unless it is a surprise or all there is to say. An
// OK is a surprise only for a record that is lost.
func worthSaying(row fate.ComparedRow) fate.ComparedRow {
	isLost := slices.ContainsFunc(slices.Concat(row.Harms, row.OtherHarms),
		func(harm string) bool { return harm == lostHarm || harm == fate.StrandedHarm })
	row.Shared = slices.DeleteFunc(slices.Clone(row.Shared), func(d fate.Difference) bool {
		return d.Aspect == fate.Answered && d.Answer.Told == fate.OK && !isLost ||
			d.Aspect == fate.Reads && row.Differences != nil
	})
	return row
}

// swap returns a row as the other run sees it.
func swap(row fate.ComparedRow) fate.ComparedRow {
	row.Harms, row.OtherHarms = row.OtherHarms, row.Harms
	row.Differences, row.Shared = slices.Clone(row.Differences), slices.Clone(row.Shared)
	for _, list := range [][]fate.Difference{row.Differences, row.Shared} {
		for i := range list {
			d := &list[i]
			d.Is, d.Was, d.Answer, d.OtherAnswer = d.Was, d.Is, d.OtherAnswer, d.Answer
			d.Removed, d.OtherRemoved = d.OtherRemoved, d.Removed
		}
	}
	return row
}

func worseTone(tone fateview.Tone, row *fate.ComparedRow) fateview.Tone {
	isGrave := func(harm string) bool { return harm != rereadHarm && harm != fate.StrandedHarm }
	hasFailed := func(d fate.Difference) bool { return d.Answer.Told == fate.Failed }
	switch {
	case tone == fateview.Bad, slices.ContainsFunc(row.Harms, isGrave):
		return fateview.Bad
	case row.Harms != nil, slices.ContainsFunc(row.Differences, hasFailed),
		slices.ContainsFunc(row.Shared, hasFailed):
		return fateview.Warn
	}
	return tone
}

// rereadHarm has no word of its own, since the number of reads says it.
const rereadHarm, lostHarm = "reread", "lost"

// ending has a row's harms, then what differs, and as much of the rest as there is room for.
func (w Words) ending(row *fate.ComparedRow, namesPlaces bool) string {
	var clauses []string
	for _, harm := range row.Harms {
		if harm != rereadHarm {
			clauses = append(clauses, "*"+w.say("fate.harm-"+harm)+"*")
		}
	}
	aspects := slices.Concat(row.Differences, row.Shared)
	isOnFollower := slices.ContainsFunc(aspects,
		func(d fate.Difference) bool { return d.Aspect == fate.Held && d.Is == 1 })
	aspects = aspects[:min(len(aspects), clausesMax)]
	sorting.Stable(aspects, fate.ByGravity)
	for i := range aspects {
		d, place := &aspects[i], w.say("ending.the-log")
		if d.Aspect == fate.Copies && namesPlaces {
			place = Words{Table: d.Table, Texts: w.Texts, Lang: w.Lang}.placeName(d.Place)
		} else if d.Is == 0 && isOnFollower {
			place = w.say("ending.the-leader")
		}
		clauses = append(clauses, w.aspect(d, place))
	}
	return joined(clauses...)
}

func (w Words) someOf(records []*fate.Record) string {
	var names []string
	for _, r := range records {
		names = append(names, Name(r))
	}
	if len(names) > 1 && records[0].LacksKey { // their values are seldom short
		return w.say("ending.records", "n", len(names))
	}
	if len(names) <= namesMax {
		return events.List(w.Texts, w.Lang, names)
	}
	const named = namesMax - 1
	return w.say("ending.and-more", "list", strings.Join(names[:named], ", "),
		"n", len(names)-named)
}

// aspect is a clause whose subject is the record, and which has no word that agrees with that. It
// is empty if the record's harm says it.
func (w Words) aspect(d *fate.Difference, place string) string {
	key := "ending." + string(d.Aspect)
	switch {
	case d.Aspect == fate.Answered && d.Answer.Told == fate.Failed:
		return w.say("ending.told-failed",
			"error", code(fate.ErrorName(d.Answer.Code, d.Answer.Why)))
	case d.Aspect == fate.Answered:
		return w.say("ending.told-" + string(d.Answer.Told))
	case d.Aspect == fate.Kept:
		return w.say(key, "ms", RoughMS(api.Span(d.Is)*api.Millisecond))
	case d.Aspect == fate.Harmed, d.Aspect == fate.Reordered && d.Is == 1,
		d.Aspect == fate.Recognised && d.Is == 0:
		return ""
	case d.Is == 0 && d.Removed != nil:
		return w.say("ending."+removalVerb(d.Removed.Removal), "place", place)
	case d.Is == 0:
		key += "-not"
	case d.Is == 1 && w.Texts.Has(key+"-once"):
		key += "-once"
	case d.Is == 2 && w.Texts.Has(key+"-twice"):
		key += "-twice"
	}
	args := []any{"n", d.Is, "reader", code(d.Reader), "broker", d.Broker.Local(), "place", place}
	if d.Aspect == fate.Held && len(w.World.Clusters) > 1 {
		key, args = key+"-in", append(args, "letter", cluster.Letter(d.Place.Cluster))
	}
	return w.say(key, args...)
}

func (w Words) placeName(at fate.Place) string {
	if len(w.World.Clusters) == 1 {
		return w.partition(at)
	}
	return w.say("ending.in-cluster", "partition", w.partition(at),
		"letter", cluster.Letter(at.Cluster))
}

// RoughMS rounds a time to the largest unit of which it has ten.
func RoughMS(span api.Span) int64 {
	for _, unit := range []api.Span{24 * api.Hour, api.Hour, api.Minute, api.Second,
		100 * api.Millisecond} {
		if span >= 10*unit {
			return ((span + unit/2) / unit * unit).MS()
		}
	}
	return span.MS()
}
