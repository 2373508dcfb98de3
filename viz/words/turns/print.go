package turns

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/protocol"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
)

// LessonLines prints each scene of a run under its name, up to a step.
func LessonLines(texts *i18n.Texts, lang i18n.Lang, r *player.Run, last int) (lines []string) {
	if len(r.SceneNames()) == 0 {
		return Tell(texts, lang, r, Range{First: 1, Last: last}, nil).linesWithWhatIfs()
	}
	for i := range r.Stops {
		name := r.SceneAt(i).Name
		if steps := SceneRange(r, name); r.StopsOf(name)[0] == i && steps.First <= last {
			steps.Last = min(steps.Last, last)
			lines = append(lines, strings.TrimSpace("== "+name))
			lines = append(lines, Tell(texts, lang, r, steps, nil).linesWithWhatIfs()...)
		}
	}
	return lines
}

// linesWithWhatIfs prints each written branch after the story.
func (c *Told) linesWithWhatIfs() []string {
	lines := c.Lines()
	for i := range c.whatIfs {
		lines = append(lines, "== whatif="+c.whatIfs[i].Name)
		if branch, err := c.tellWritten(&c.whatIfs[i]); err != nil {
			lines = append(lines, err.Error())
		} else {
			lines = append(lines, branch.Lines()...)
		}
	}
	return lines
}

// Lines prints the presses as plain text. A stop's sentence follows the press that makes it true.
// A written branch stands between its question and its outcome.
func (c *Told) Lines() (lines []string) {
	lang := string(c.Lang)
	if w := c.written; w != nil {
		opening := sentences(w.Question.In(lang), w.Opening.In(lang))
		lines = append(lines, "-- "+markup.Plain(opening))
	}
	if heading := cmp.Or(c.Opening(), c.Heading()); heading != "" {
		lines = append(lines, "-- "+markup.Plain(heading))
	}
	for _, t := range c.Turns {
		w := c.Words(t)
		lines = append(lines, c.lines(t, &w)...)
		if w.Reached != "" {
			lines = append(lines, "-- "+markup.Plain(w.Reached))
		}
	}
	if c.written != nil {
		lines = append(lines, "-- "+markup.Plain(c.closingStop.Line.In(lang)))
	}
	if lines == nil {
		lines = []string{c.say("turn.nothing")}
	}
	if c.Table != nil && isHistory(c.run) {
		lines = append(append(lines, ""), c.tableLines()...)
	}
	return lines
}

// tableLines prints the table of fates, or only the followed record's row.
func (c *Told) tableLines() []string {
	if c.Followed == nil {
		return c.Table.View(c.Lang).Lines()
	}
	row := c.Table.words(c.Lang).View([]fate.Section{c.Table.SectionOf(c.Table.Row(c.Followed.ID))})
	row.Notes = c.Table.Differences(c.Lang)
	return row.Lines()
}

func (c *Told) lines(t *conversation.Turn, w *Words) []string {
	details := []string{markup.Plain(w.Explanation)}
	if t.Message != nil && !t.HidesNumbers() {
		details = append(details, markup.Plain(c.NodeName(t, t.From)+" → "+c.NodeName(t, t.To))+
			": "+w.Title+c.decidingFields(t))
	}
	details = append(details, markup.Plain(w.Formula), w.Origin)
	for _, cause := range t.Causes {
		details = append(details, c.say("turn.cause", "address", cause.String()))
	}
	if slices.ContainsFunc(t.Folded, func(inner *conversation.Turn) bool {
		return inner.Shows() || inner.IsMove()
	}) && t.Kind != conversation.Fold {
		details = append(details, "+ "+c.say("turn.folded", "what", w.Folded))
	}
	const row = "%-10s %s"
	var lines []string
	folded, own := c.pickers(t)
	if !isHistory(c.run) {
		for _, kinds := range folded {
			lines = append(lines, fmt.Sprintf(row, "", kinds))
		}
		details = append(details, own)
	}
	lines = append(lines, fmt.Sprintf(row, t.Address, markup.Plain(w.Headline)))
	for _, detail := range details {
		if detail != "" {
			lines = append(lines, fmt.Sprintf(row, "", detail))
		}
	}
	return lines
}

func (c *Told) decidingFields(t *conversation.Turn) (text string) {
	for _, f := range t.Fields() {
		if f.Deciding {
			text += " " + f.Name + "=" + c.Value(f)
		}
	}
	if offsets := Offsets(t); offsets != "" {
		text += " offsets=" + offsets
	}
	return text
}

// brokerFields hold brokers' numbers, each perhaps with an epoch after a colon.
var brokerFields = []string{"replicaId", "brokerId", "leaderId", "nodeId", "isr",
	"currentLeader.leaderId", "newIsrWithEpochs"}

// Value is a field's value, with the numbers that a rename has given to the brokers.
func (c *Told) Value(f protocol.Field) string {
	if !slices.Contains(brokerFields, f.Name) {
		return f.Value
	}
	items, w := strings.Split(f.Value, ","), c.run.World(c.Last)
	for i, item := range items {
		number, _, _ := strings.Cut(item, ":")
		for b := range w.AllBrokers() {
			if fmt.Sprint(w.BrokerNumber(b.ID)) == number {
				items[i] = c.run.ShownBrokers().Numbers(fmt.Sprint(b.ID.Local())) +
					item[len(number):]
			}
		}
	}
	return strings.Join(items, ",")
}
