package turns

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/words/fates"
)

// Endings is the table of fates of a changed run beside that of its original, for the records and
// the consumers on one stage. Whatever is said of the change's result comes from here.
type Endings struct {
	Changed, Original *fate.Table
	Differing, Alike  []fate.ComparedRow
}

// CompareTables leaves out the calls after a time.
func CompareTables(changed, original *fate.Table, stage subject.Cast, until api.Time) *Endings {
	e := &Endings{Changed: changed, Original: original}
	e.Differing, e.Alike = changed.Compare(original, fate.Scope{
		HasRow: func(t *fate.Table, row *fate.Row) bool {
			return row.At <= until && stage.Topics.Allows(t.TopicName(row.Partition.Topic))
		},
		HasReader: func(t *fate.Table, id api.NodeID) bool {
			m := t.World.MemberByID(id)
			return stage.Clients.Allows(t.World.Name(id)) ||
				m != nil && stage.Clients.Allows(m.Group)
		}})
	return e
}

// readEndings returns nil unless it was allowed to finish.
func readEndings(b *conversation.Branch, stage subject.Cast, progress *passes) *Endings {
	var tables []*fate.Table
	for _, tl := range []*trace.Timeline{b.Timeline, b.Original} {
		table := fate.Read(tl, 1, tl.Len(),
			percentOf(api.Start, tl.Step(tl.Len()).At, progress.goOn))
		if table == nil {
			return nil
		}
		tables = append(tables, table)
	}
	return CompareTables(tables[0], tables[1], stage,
		conversation.ComparableUntil(tables[0].World, tables[1].World))
}

// differOnlyIn reports whether no record differs in any aspect but these.
func (e *Endings) differOnlyIn(aspects ...fate.Aspect) bool {
	isOther := func(d fate.Difference) bool { return !slices.Contains(aspects, d.Aspect) }
	return !slices.ContainsFunc(e.Differing,
		func(row fate.ComparedRow) bool { return slices.ContainsFunc(row.Differences, isOther) })
}

func (e *Endings) hasOtherHarms() bool {
	return slices.ContainsFunc(e.Differing,
		func(row fate.ComparedRow) bool { return !slices.Equal(row.Harms, row.OtherHarms) })
}

// Headline says for how many records the change matters, or in what little way.
func (e *Endings) Headline(texts *i18n.Texts, lang i18n.Lang) string {
	switch {
	case len(e.Differing) == 0:
		return texts.Say(lang, "ending.same")
	case e.differOnlyIn(fate.Requests, fate.Recognised):
		return texts.Say(lang, "ending.differs-in-attempts")
	case e.differOnlyIn(fate.Answered, fate.Requests, fate.Recognised):
		return texts.Say(lang, "ending.differs-in-answers")
	case e.differOnlyIn(fate.Held, fate.Requests, fate.Recognised) && !e.hasOtherHarms():
		return texts.Say(lang, "ending.differs-in-replicas")
	case e.differOnlyIn(fate.Kept):
		return texts.Say(lang, "ending.differs-in-time")
	case len(e.Differing) == 1:
		return texts.Say(lang, "ending.differs-one")
	}
	return texts.Say(lang, "ending.differs", "n", len(e.Differing))
}

// result is the last step of a general branch.
func (e *Endings) result(texts *i18n.Texts, lang i18n.Lang) (headline, explanation string) {
	if len(e.Differing) == 0 {
		return e.Headline(texts, lang), texts.Say(lang, "ending.same-says")
	}
	words := fates.Words{Table: e.Changed, Texts: texts, Lang: lang}
	changed, original := words.Endings(e.Differing)
	return e.Headline(texts, lang), texts.Say(lang, "ending.both",
		"changed", strings.Join(changed.Sentences, " "),
		"original", strings.Join(original.Sentences, " "))
}

// HasHarm reports whether the changed run harms a record on stage.
func (e *Endings) HasHarm() bool {
	return slices.ContainsFunc(slices.Concat(e.Differing, e.Alike),
		func(row fate.ComparedRow) bool { return row.Harms != nil })
}

// Range is what to tell of either of the two runs, from a step on. It has none of the words that
// were written for the scene as told.
func (e *Endings) Range(r *player.Run, first int, original *trace.Timeline,
	stage subject.Cast) Range {
	return Range{First: first, Last: r.Timeline.Len(), stage: &stage, endings: e,
		Branch: &conversation.Branch{Timeline: r.Timeline, Step: first - 1, Original: original}}
}
