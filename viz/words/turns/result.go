package turns

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/words/answer"
	"highwater/viz/words/damage"
	"highwater/viz/words/fates"
)

// result says what a history has come to, and no more than its last world shows.
func (c *Told) result(t *conversation.Turn) (headline, explanation string) {
	o, w := t.Outcome, t.World
	var said []string
	say := func(texts ...string) { said = append(said, texts...) }
	switch line, because := c.gameEnding(t); {
	case line != "":
		return line, because
	case c.closingStop != nil:
		return c.closingStop.Line.In(string(c.Lang)), c.closingStop.Say.In(string(c.Lang))
	case o.Branch != nil:
		return c.endings.result(c.texts, c.Lang)
	case o.Harm != nil:
		summary, cause := damage.Worst(c.texts, c.Lang, w, sorting.Sorted(
			slices.Values(o.Harm), func(a,
				b world.Damage) int {
				return cmp.Compare(a.From, b.From)
			}))
		say(summary, cause)
	case o.Row == nil && c.account(w) == "":
		say(c.findings(t)...)
	case o.Caveat != nil && c.account(w) == "":
		say(c.caveat(o.Caveat))
	case c.account(w) != "":
		say(c.account(w))
	case o.Row.Answer.Told == fate.Failed && isReadable(o):
		say(c.say("turn.result-failed-written"))
	}
	if o.Row != nil {
		say(c.row(t)...)
	}
	for _, other := range c.Question.Harms {
		isAlike := o.Harm != nil && other[0].Kind == o.Harm[0].Kind
		if isAlike && other[0].Cause == o.Harm[0].Cause || o.Harm == nil && c.account(w) == "" {
			continue
		}
		summary, cause := damage.Worst(c.texts, c.Lang, w, other)
		say(c.say("turn.result-also", "text", summary))
		if isAlike { // only that tells them apart
			say(cause)
		}
		break
	}
	return said[0], sentences(said[1:]...)
}

// untold says which steps a history that is too long has left out.
func (c *Told) untold(t *conversation.Turn) (said []string) {
	for _, limit := range []conversation.Quantity{conversation.ToldFrom, conversation.ToldUntil} {
		if at := api.Time(t.Number(limit)); at != 0 {
			said = append(said, c.say("turn.result-"+string(limit), "time", at.Since().MS()))
		}
	}
	return said
}

func (c *Told) caveat(t *conversation.Turn) (headline, explanation string) {
	action, reason := c.stay(t)
	return cmp.Or(c.textOf(t, "-result", c.args(t)), action), reason
}

func (c *Told) fateWords() fates.Words {
	return fates.Words{Table: c.Fates, Texts: c.texts, Lang: c.Lang}
}

// findings has the first of what stands above the table of fates. It gives no all-clear.
func (c *Told) findings(t *conversation.Turn) (said []string) {
	const notesMax = 3
	notes := slices.DeleteFunc(answer.Run{Words: c.fateWords()}.Findings(),
		func(f answer.Finding) bool {
			return f.IsRemark || f.Damage != nil && !slices.ContainsFunc(c.Question.Harms,
				func(asked []world.Damage) bool { return asked[0].Cause == f.Damage[0].Cause })
		})
	if caveat := t.Outcome.Caveat; caveat != nil && len(c.Question.Harms) == 0 {
		headline, explanation := c.caveat(caveat)
		said = []string{headline, explanation}
	}
	for _, note := range notes[:min(len(notes), notesMax)] {
		said = append(said, note.Text, note.Cause)
	}
	if said == nil {
		said = []string{c.say("turn.result")}
	}
	if c.Question.Scene == nil || len(notes) > notesMax {
		said = append(said, c.say("turn.result-table"))
	}
	return said
}

// gameEnding is a game's own line and its reason. It is empty if that line has passed on from the
// harm that the steps have told.
func (c *Told) gameEnding(t *conversation.Turn) (line, because string) {
	game, w, tl := c.game(), t.World, c.run.Timeline
	if game == nil || c.Question.Branch != nil || c.isChosen {
		return "", ""
	}
	line = c.verdict.Line.In(string(c.Lang))
	if line != "" {
		return line, c.verdict.Because.In(string(c.Lang))
	}
	if cause, isBroken := c.brokenPromise(w); isBroken {
		return cause.Text, cause.Because
	}
	named := game.NamedHarm(w, tl, c.Last)
	if harm := t.Outcome.Harm; harm != nil && named != string(harm[0].Kind) &&
		(named != "stranded" || harm[0].Kind != "lost") {
		return "", ""
	}
	line, because, _ = game.Account(w, tl, c.Last, string(c.Lang))
	return line, because
}

// brokenPromise is the cause of a level's accident.
func (c *Told) brokenPromise(w *world.World) (cause subject.Cause, isBroken bool) {
	if !c.run.Lesson.IsLevel() {
		return cause, false
	}
	rows := c.game().Rows(w, c.run.Timeline, string(c.Lang))
	for _, p := range c.run.Home().Played.Round().Promises {
		if rows[p.Row].Tone == subject.Bad {
			return c.game().Cause(&p, w, c.run.Timeline, string(c.Lang)), true
		}
	}
	return cause, false
}

// account is what a game says of its accident: a level's broken promise, or a machine's bad row.
func (c *Told) account(w *world.World) string {
	game := c.game()
	if game == nil || c.Question.Branch != nil || c.isChosen {
		return ""
	}
	if c.run.Lesson.IsLevel() {
		cause, _ := c.brokenPromise(w)
		return cause.Text
	}
	for _, row := range game.Rows(w, c.run.Timeline, string(c.Lang)) {
		if row.Tone == subject.Bad {
			return row.Labelled() + "."
		}
	}
	return ""
}

func (c *Told) nodeNames(t *conversation.Turn, nodes []api.NodeID) (names []string) {
	for _, id := range nodes {
		name := c.NodeName(t, id)
		if id.IsBroker() && !c.NamesClusters() && !cluster.Up(t.World, id) {
			name = c.say("turn.node-off", "node", name)
		}
		names = append(names, name)
	}
	return slices.Compact(names)
}
