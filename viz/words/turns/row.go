package turns

import (
	"slices"

	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/viz/words/events"
)

// row says the followed record's row of the table in sentences: who has it, and for each cluster
// what a consumer gets and what holds it there.
func (c *Told) row(t *conversation.Turn) (said []string) {
	o, records := t.Outcome, c.records(t, t.Records)
	if records == c.say("turn.record-unnamed") {
		records = c.say("turn.record-this")
	}
	holders := c.nodeNames(t, o.Section.Holders(o.Row))
	said = []string{c.say("turn.where-gone", "records", records)}
	if holders != nil {
		said[0] = c.say("turn.where-held", "nodes", events.List(c.texts, c.Lang, holders),
			"n", len(holders), "records", records)
	} else if o.Row.Answer.Told == fate.Waiting {
		said = append(said, c.say("turn.where-in-producer"))
	}
	isLed := false
	for i := range o.Section.Logs {
		l := &o.Section.Logs[i]
		for _, cell := range l.Cells(o.Row) {
			isLed = isLed || l.Leader != 0 && cell.IsThere()
			if sentence := c.cell(t, l, &cell); !slices.Contains(said, sentence) {
				said = append(said, sentence)
			}
		}
	}
	if holders != nil && !isLed {
		said = append(said, c.say("turn.where-not-on-leader"))
	}
	return said
}

// cell is empty if the other sentences say enough of a log.
func (c *Told) cell(t *conversation.Turn, l *fate.Log, cell *fate.Cell) string {
	o, words := t.Outcome, c.fateWords()
	say := func(key string) string {
		return events.Capital(c.say(key, "leader", c.name(t, l.Leader, "-gen"),
			"log", words.LogName(l), "n", words.Number(l), "reason", words.Cell(cell).Note))
	}
	switch {
	case cell.State == fate.Removed && cell.Removal != nil && (o.Harm == nil || c.isChosen):
		return say("turn.where-removed")
	case cell.State == fate.Never && l.IsAll && l.Cluster != o.Row.Cluster:
		return say("turn.where-never")
	case !cell.IsThere(), o.Row.Marker != "", l.Leader == 0 &&
		(cell.Missed == nil || o.Harm != nil):
		return ""
	case cell.State != fate.Readable && l.Leader != 0:
		return say("turn.where-" + string(cell.State))
	case o.Harm != nil && o.Harm[0].Kind == "resurrected":
		return say("turn.where-revived")
	case o.Harm != nil && o.Harm[0].Kind == "lost" && o.Harm[0].Cluster == l.Cluster:
		return say("turn.where-regained")
	case o.Harm != nil:
		return ""
	case l.Leader == 0:
		return say("turn.where-missed")
	case cell.Missed != nil:
		return sentences(say("turn.where-missed"), say("turn.where-readable"))
	case cell.IsRemote:
		return say("turn.where-remote")
	}
	for _, stay := range o.Stays {
		_, reason := c.stay(stay)
		if stay.From == l.Leader {
			return sentences(say("turn.where-readable"), reason)
		}
	}
	return say("turn.where-readable")
}

// isReadable reports whether some leader gives the followed record to every consumer.
func isReadable(o *conversation.Outcome) bool {
	return slices.ContainsFunc(o.Section.Logs, func(l fate.Log) bool {
		return l.Leader != 0 && slices.ContainsFunc(l.Cells(o.Row),
			func(c fate.Cell) bool { return c.State == fate.Readable })
	})
}
