package turns

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/words/damage"
	"highwater/viz/words/fates"
)

// Told is a conversation with its words. Turns are worded on demand, so Lang may be changed.
type Told struct {
	*conversation.Conversation
	Question conversation.Question
	Lang     i18n.Lang
	// Table is nil unless this is a history, or the reader has chosen a record.
	Table *Fates

	run   *player.Run
	texts *i18n.Texts
	// plainTexts are those without the run's own rewording.
	plainTexts *i18n.Texts
	// whatIfs are the written branches of its menu, and offersFaults says that it has the general.
	whatIfs      []lesson.WhatIf
	offersFaults bool
	// written is the branch that it tells, or nil.
	written *lesson.WhatIf
	// In a general branch, stage is who it may speak of, and endings compares it with its original.
	stage   subject.Cast
	endings *Endings
	// stops are those of the scene's story, if the conversation is just that story.
	// closingStop, unless it is nil, gives the result the scene's own last words.
	stops       []*lesson.Stop
	closingStop *lesson.Stop
	edits       map[*conversation.Edit]lesson.Edit
	// openings word the question before the first step, in the order of the file.
	openings []lesson.Edit
	// verdict is zero unless the conversation answers a game's own question.
	verdict player.Verdict
	// isChosen says that the reader has asked about the record, and about nothing else.
	isChosen bool
	// drawsSites says that the picture counts real records, and namesClusters that it has a box
	// for each cluster and none for a broker. The words then do the same.
	drawsSites, namesClusters bool
}

// Tell reads a range. It reports its progress in percent to goOn, unless that is nil, and returns
// nil if that says no.
func Tell(texts *i18n.Texts, lang i18n.Lang, r *player.Run, steps Range,
	goOn func(percent int) bool) *Told {
	c := &Told{Lang: lang, run: r, texts: r.Reworded(texts), plainTexts: texts}
	c.Table = steps.Fates
	if c.Table == nil &&
		(steps.Follow != "" || isHistory(r) && steps.Branch == nil) {
		c.Table = ReadFates(texts, r, steps, goOn)
		if c.Table == nil {
			return nil
		}
	}
	if steps.Branch != nil {
		c.stage, c.endings = *steps.stage, steps.endings
	}
	if steps.Branch != nil && c.endings == nil {
		const twoTablesAndTheTurns = 3
		progress := &passes{count: twoTablesAndTheTurns, report: goOn}
		c.endings = readEndings(steps.Branch, c.stage, progress)
		if c.endings == nil {
			return nil
		}
		goOn = progress.goOn
	}
	first := c.ask(steps)
	c.askWhatIfs(steps)
	from := max(c.Question.Since, r.TimeAfter(min(first-1, steps.Last)))
	c.Conversation = conversation.Read(r.Timeline, first, steps.Last, c.Question,
		percentOf(from, r.TimeAfter(steps.Last), goOn))
	if c.Conversation == nil {
		return nil
	}
	return c
}

// HarmedName names the record with the gravest harm in a world. It is empty if there is none.
func HarmedName(w *world.World) string {
	q := conversation.Question{Walker: fate.NewWalker(w),
		Harms: slices.DeleteFunc(damage.Groups(w.Damage()), isIntended)}
	harmed := harmedIn(&q, w, "", false)
	if harmed == nil || harmed.ID == (fate.ID{}) {
		return ""
	}
	if d := harmed.Harm; d != nil && d.Kind == "duplicated" {
		harmed.ID = firstSent(&q, harmed)
	}
	return fate.ExactName(w, harmed.ID)
}

// firstSent is the duplicate with which their story begins. Reversed retries put it last in the
// log, where it may lie beyond the records that the damage lists.
func firstSent(q *conversation.Question, duplicate *conversation.Choice) fate.ID {
	d, first := duplicate.Harm, duplicate.ID
	copies := []fate.ID{q.Walker.At(d.Cluster, d.TP, d.To-1)}
	for _, r := range d.Records {
		copies = append(copies, q.Walker.Damaged(d, r))
	}
	for _, id := range copies {
		if id.Producer == first.Producer && id.Life == first.Life && id.Send < first.Send {
			first = id
		}
	}
	return first
}

// NameAt names the record at an offset of a replica, or the one that was there.
func NameAt(w *world.World, node api.NodeID, tp api.TP, offset int64) string {
	q := conversation.Question{Walker: fate.NewWalker(w)}
	if list := q.RecordsIn(w, node, tp, offset, offset); len(list) > 0 {
		return fate.ExactName(w, list[0].ID)
	}
	return fate.ExactName(w, q.Walker.At(node.Cluster(), tp, offset))
}

// Check returns an error that lists some known records, if the reader has asked for an unknown one.
func (c *Told) Check(follow string) error {
	if follow == "" || c.Followed != nil {
		return nil
	}
	return c.Table.unknown(c.Lang, follow)
}

// Name is a record's key and value for a sentence, or "" if it has no key.
func Name(r conversation.Record) string {
	switch {
	case r.Key == "":
		return ""
	case r.Tombstone || readable(r.Value):
		r.Key = fates.Label(r.Key)
		return markup.Code(r.Text())
	}
	return markup.Code(fates.Label(r.Key))
}

// Heading is the question about a record, or empty if the conversation tells more than that.
func (c *Told) Heading() string {
	switch r := c.Followed; {
	case r == nil || c.Question.WithRest:
		return ""
	case Name(*r) == "":
		return c.say("turn.question-offset", "n", max(r.Offset, 0))
	default:
		return c.say("turn.question", "record", Name(*r))
	}
}

// reached is the sentence of the stop whose last press a turn is. It is empty if anything that the
// reader could notice still lies between them, or if the result will say it.
func (c *Told) reached(t *conversation.Turn) string {
	at := slices.Index(c.Turns, t)
	if at < 0 || at+1 == len(c.Turns) {
		return ""
	}
	next := c.Turns[at+1]
	for _, stop := range c.stops {
		isAwaited := func(inner *conversation.Turn) bool {
			return inner.Address.Step <= stop.Step && isNoticeable(inner)
		}
		isLastPress := t.Address.Step <= stop.Step && stop.Step < next.Address.Step
		if !isLastPress || stop == c.closingStop {
			continue
		}
		isSoon := c.run.TimeAfter(stop.Step) < t.At.Add(api.Minute)
		if isSoon && !concernsRecords(c.run, t.Address.Step+1, stop.Step) &&
			!slices.ContainsFunc(next.Folded, isAwaited) {
			return stop.Line.In(string(c.Lang))
		}
	}
	return ""
}

func isNoticeable(t *conversation.Turn) bool {
	bringsClientRecords := t.To.IsClient() && t.Records.Count > 0
	return t.Shows() || t.IsMove() || t.Name == conversation.Announce || bringsClientRecords
}
