package incident

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/subject"
	"highwater/sim/quantity"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/replay"
	"highwater/viz/words/events"
)

// Again is the list of settings with which the history can run again.
type Again struct {
	Title string `json:"title"`
	Note  string `json:"note"` // how far the measuring is, or why the list is empty
	// Working is set while changes are being measured.
	Working bool     `json:"working"`
	Choices []Choice `json:"choices"`
	// Buttons show all settings, hide the results, and stop the measuring.
	Buttons []Choice `json:"buttons"`
}

// Choice is a button. That of a setting has the Effect of that setting, once it is known.
type Choice struct {
	Label  string `json:"label"`
	Effect string `json:"effect"`
	Tone   string `json:"tone"` // "good", "warn", "bad" or ""
	Line   string `json:"line"` // empty for a change that cannot be simulated
	// Price is what the change costs every day, which no single run shows.
	Price string `json:"price,omitempty"`
	// Stale is set if Effect was measured on an earlier part of the history.
	Stale bool `json:"stale,omitempty"`
	// Folded is set while it is hidden behind the first of Again.Buttons.
	Folded bool `json:"folded,omitempty"`
}

// Text is a choice in one paragraph.
func (c Choice) Text() string {
	text := c.Label
	if c.Effect != "" {
		text += ": " + c.Effect
	}
	if c.Price != "" {
		text += ". " + c.Price
	}
	return text
}

// Table sets the outcomes of two runs side by side, for the report and for programs that read the
// status.
type Table struct {
	Title   string   `json:"title"` // names the change
	Own     string   `json:"own"`   // the headings of the two columns
	Other   string   `json:"other"`
	Rows    []Row    `json:"rows"`
	Notes   []string `json:"notes"`
	Buttons []Choice `json:"buttons"`
}

// Row is one measure in both runs. Tone is that of Other.
type Row struct {
	Label string `json:"label"`
	Own   string `json:"own"`
	Other string `json:"other"`
	Tone  string `json:"tone"`
}

// Change names a change, such as `acks=all`.
func (w Words) Change(c replay.Change) string {
	if c.Remedy != nil {
		return c.Remedy.Name.In(string(w.Lang))
	}
	for _, key := range []string{c.Setting.Key + "-" + c.Value, c.Setting.Key} {
		key = "again.setting-" + strings.ReplaceAll(key, ".", "-")
		if w.Texts.Has(key) {
			return w.say(key, "value", c.Value)
		}
	}
	return "`" + c.Setting.Key + "=" + c.Value + "`"
}

// name is that of an effect's change, with the other configs that it alters.
func (w Words) name(e *replay.Effect) string {
	if len(e.Implied) == 0 {
		return w.Change(e.Change)
	}
	return w.say("again.implies", "change", w.Change(e.Change),
		"others", "`"+strings.Join(e.Implied, "`, `")+"`")
}

// With is the heading of the run with a change.
func (w Words) With(e *replay.Effect) string {
	if e.Change.Remedy != nil {
		return w.Change(e.Change)
	}
	return w.say("again.with", "change", w.name(e))
}

// Advice is an entry of the list.
func (w Words) Advice(a *replay.Advice) Choice {
	choice := Choice{Price: w.say("cure-price." + a.ID)}
	if !a.Simulated() {
		choice.Label, choice.Effect = w.say("cure-name."+a.ID), w.say("again.not-simulated")
		return choice
	}
	choice.Label, choice.Line = w.Change(a.Change), Line(a.Change)
	if e := a.Effect; e != nil {
		choice.Label, choice.Stale = w.name(e), e.Stale
		choice.Effect = w.Effect(e.Leading(a.Measure))
		choice.Tone = Tone(e, a.Measure)
	}
	return choice
}

// Value is that of a setting, as a person says a time or a size.
func (w Words) Value(key, value string) string {
	const unlimitedFrom = 1 << 62
	unit := quantity.OfConfig(key)
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case n == math.MaxInt32 && key == "retries":
		return w.say("try.unlimited")
	case err != nil || unit != quantity.Milliseconds && unit != quantity.Bytes:
		return value
	case n < 0 || n >= unlimitedFrom:
		return w.say("try.unlimited")
	}
	return unit.Words(amount.Lang(w.Lang), n)
}

// Setting names a config with its value for a sentence.
func (w Words) Setting(key, value string) string {
	own := "again.setting-" + strings.ReplaceAll(key+"-"+value, ".", "-")
	if key == replay.ProtocolKey && w.Texts.Has(own) {
		return w.say(own)
	}
	if said := w.Value(key, value); said != value {
		return markup.Code(key) + " = " + said
	}
	return markup.Code(key + "=" + value)
}

// Line is the command that runs the history again with a change.
func Line(c replay.Change) string {
	if c.Remedy != nil {
		return "fix"
	}
	return "again " + c.Setting.Key + "=" + c.Value
}

// alwaysInTable are the measures that a table has even if they are zero in both runs.
var alwaysInTable = []string{"lost", "duplicated", "failed", "writes", "reads"}

// Table compares two runs. If the result is hidden, nothing in it depends on the second.
func (w Words) Table(e *replay.Effect, hidden bool) *Table {
	t := &Table{Title: w.With(e), Own: w.say("fix.original"), Other: w.say("again.other")}
	other := &e.Other
	if hidden {
		other = &e.Own
	}
	count := func(key string, own, other int64) {
		if own+other > 0 {
			t.Rows = append(t.Rows,
				Row{Label: w.say(key), Own: i18n.Number(w.real(own)),
					Other: i18n.Number(w.real(other))})
		}
	}
	count("again.row-acknowledged", e.Own.Acknowledged, other.Acknowledged)
	for i := range world.Measures {
		m := &world.Measures[i]
		if m.Of(&e.Own)+m.Of(other) == 0 && !slices.Contains(alwaysInTable, m.ID) {
			continue
		}
		row := Row{Label: w.say("again.row-" + m.ID), Own: w.cell(m, &e.Own),
			Other: w.cell(m, other)}
		if sign := e.Compare(m); sign < 0 {
			row.Tone = string(subject.Good)
		} else if sign > 0 {
			row.Tone = string(subject.Bad)
		}
		t.Rows = append(t.Rows, row)
	}
	count("again.row-pending", e.Own.Pending, other.Pending)
	count("again.row-failed-written", e.Own.FailedYetWritten, other.FailedYetWritten)
	count("again.row-abandoned", e.Own.Abandoned-e.Own.Dropped, other.Abandoned-other.Dropped)
	if hidden {
		for i := range t.Rows {
			t.Rows[i].Other, t.Rows[i].Tone = "?", ""
		}
		return t
	}
	if len(e.Skipped) > 0 {
		t.Notes = append(t.Notes, w.skipped(e.Skipped))
	}
	t.Notes = append(t.Notes, w.say("again.settled"))
	return t
}

// skipped names the commands that could not be given.
func (w Words) skipped(commands []string) string {
	var names []string
	for _, text := range commands {
		if name := "`" + strings.ReplaceAll(text, "`", "'") + "`"; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return w.say("again.skipped", "list", strings.Join(names, ", "))
}

// Result is how a replay ends: its effect, and the scores that differ between the runs. e is the
// effect over all start times, or that of the replay until those are measured. shown has the
// outcomes of the moment on display.
func (w Words) Result(r *replay.Replay, e *replay.Effect, shown *replay.Pair) string {
	effect := w.Effect(e)
	sentences := []string{w.say("again.result", "effect", effect)}
	if scores := w.scores(r, effect, shown); scores != "" {
		sentences = append(sentences, scores)
	}
	if e.Runs == 1 {
		sentences = append(sentences, w.say("again.one-run"))
	}
	if len(r.Skipped) > 0 {
		sentences = append(sentences, w.skipped(r.Skipped))
	}
	return strings.Join(sentences, " ")
}

// scores are the measures in which two runs end differently. It leaves out those whose two figures
// the reader has already, in the names of the runs or in the words of the effect.
func (w Words) scores(r *replay.Replay, effect string, shown *replay.Pair) string {
	var own, other []string
	for i := range world.Measures {
		m := &world.Measures[i]
		if w.cell(m, &r.Own) == w.cell(m, &r.Other) {
			continue
		}
		ownEnd, otherEnd := w.Measure(m, &r.Own), w.Measure(m, &r.Other)
		isInNames := r.Measure != nil && m.ID == r.Measure.ID &&
			ownEnd == w.Measure(m, &shown.Own) && otherEnd == w.Measure(m, &shown.Other)
		both := w.say("again.instead", "other", otherEnd, "own", w.cell(m, &r.Own))
		if !isInNames && !strings.Contains(effect, both) {
			own, other = append(own, ownEnd), append(other, otherEnd)
		}
	}
	if len(own) == 0 {
		return ""
	}
	return w.say("again.scores", "clock", Clock(r.ScoredAt),
		"own", events.List(w.Texts, w.Lang, own), "other", events.List(w.Texts, w.Lang, other))
}
