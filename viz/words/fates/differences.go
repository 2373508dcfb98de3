package fates

import (
	"slices"
	"strings"

	"highwater/explain/fate"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// How much of the differing rows a step has room for: its sentences, and in each of those the
// records that it names and the differences that it tells.
const sentencesMax, namesMax, clausesMax = 3, 3, 2

// DifferingRows words the rows that a fault has changed in the table. Rows that differ alike share
// a sentence.
func (w Words) DifferingRows(rows []fate.DifferingRow) (headline, explanation string) {
	if len(rows) == 0 {
		return w.say("whatif.same"), w.say("whatif.same-says")
	}
	var order, said []string
	names := map[string][]string{}
	for i := range rows {
		var clauses []string
		for _, d := range rows[i].Differences[:min(len(rows[i].Differences), clausesMax)] {
			clauses = append(clauses, w.difference(&d))
		}
		text := joined(clauses...)
		if names[text] == nil {
			order = append(order, text)
		}
		names[text] = append(names[text], Name(&rows[i].Record))
	}
	untold := len(rows)
	for _, text := range order[:min(len(order), sentencesMax)] {
		said = append(said, w.say("whatif.row", "records", w.someOf(names[text]), "text", text))
		untold -= len(names[text])
	}
	if untold > 0 {
		said = append(said, w.say("whatif.untold", "n", untold))
	}
	headline = w.say("whatif.differs", "n", len(rows))
	if len(rows) == 1 {
		headline = w.say("whatif.differs-one")
	}
	return headline, strings.Join(said, " ")
}

func (w Words) someOf(names []string) string {
	if len(names) <= namesMax {
		return events.List(w.Texts, w.Lang, names)
	}
	const named = namesMax - 1
	return w.say("whatif.and-more", "list", strings.Join(names[:named], ", "),
		"n", len(names)-named)
}

// difference is a clause whose subject is the record, and which has no word that agrees with that.
func (w Words) difference(d *fate.Difference) string {
	key := "whatif." + string(d.Aspect)
	switch {
	case d.Aspect == fate.Answered:
		return w.say(key, "is", w.answerName(d.Answer), "was", w.answerName(d.OtherAnswer))
	case d.Was == 0:
		key += "-only"
	case d.Is == 0:
		key += "-not"
	case d.Aspect == fate.Copies && d.Is == d.Was+1:
		key += "-one-more"
	}
	args := []any{"n", d.Is, "was", d.Was, "reader", code(d.Reader),
		"broker", d.Broker.Local()}
	if slices.Contains([]fate.Aspect{fate.Copies, fate.Given, fate.Held}, d.Aspect) {
		args = append(args, "place", w.placeName(d.Place))
	}
	return w.say(key, args...)
}

func (w Words) placeName(at fate.Place) string {
	if len(w.World.Clusters) == 1 {
		return w.partition(at)
	}
	return w.say("whatif.in-cluster", "partition", w.partition(at),
		"letter", cluster.Letter(at.Cluster))
}

func (w Words) answerName(a fate.Answer) string {
	switch a.Told {
	case fate.OK:
		return "OK"
	case fate.Failed:
		return w.say("whatif.error", "error", code(fate.ErrorName(a.Code, a.Why)))
	}
	return w.say("whatif.told-" + string(a.Told))
}
