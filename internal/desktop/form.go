package desktop

import (
	"slices"
	"strings"

	"highwater/core/amount"
	"highwater/internal/ops/pastedtopic"
	"highwater/internal/ui/form"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// formDialog edits the session's form: the value of a slider, or the reader's topic.
type formDialog struct {
	*App
	inputs   map[string]*field // by name
	shown    map[string]string // the session's values when the inputs were last filled
	advanced bool
	note     string // about the pasted configs
	// at is the position of the keyboard among the fields and the buttons that follow them.
	at     int
	reveal bool // scroll to it
}

func (a *App) showForm() {
	f := a.session.Status().Form
	if f == nil {
		return
	}
	d := &formDialog{App: a, inputs: map[string]*field{}, shown: map[string]string{}}
	a.setDialog(&dialog{title: f.Title, submit: d.submit, body: d.draw, key: d.key})
	if f.Topic {
		a.dialog.pasteFile = d.paste
	}
	typed := func(item form.Field) bool { return item.Choices == nil }
	d.moveTo(slices.IndexFunc(d.fields(), typed))
}

// fields are those on display. An input shows the session's value whenever that has changed.
func (d *formDialog) fields() (fields []form.Field) {
	f := d.session.Status().Form
	for i := 0; f != nil && i < len(f.Fields); i++ {
		item := f.Fields[i]
		if d.inputs[item.Name] == nil || d.shown[item.Name] != item.Value {
			if d.inputs[item.Name] == nil {
				d.inputs[item.Name] = &field{}
			}
			d.inputs[item.Name].set(item.Value)
			d.inputs[item.Name].anchor, d.shown[item.Name] = 0, item.Value
		}
		if d.advanced || !item.Advanced {
			fields = append(fields, item)
		}
	}
	return fields
}

func (d *formDialog) actions() []action {
	var actions []action
	if q := d.question(); q != nil {
		for _, option := range q.Options {
			actions = append(actions, action{label: option.Label, run: func() { d.choose(option) }})
		}
	} else {
		actions = append(actions,
			action{label: d.say("desktop.form-apply"), run: d.submit, on: true})
	}
	if f := d.session.Status().Form; f != nil && f.Topic {
		actions = append(actions, action{label: d.say("page.topic-paste"), run: d.App.paste},
			action{label: d.say("page.topic-advanced"), run: d.toggleAdvanced})
	}
	return actions
}

// question is what the form asks about an ambiguous value, or nil.
func (d *formDialog) question() *form.Question {
	if f := d.session.Status().Form; f != nil {
		return f.Question
	}
	return nil
}

func (d *formDialog) choose(option form.Option) {
	d.do(option.Line)
	d.moveTo(len(d.fields()))
}

// toggleAdvanced shows or hides the other fields. The keyboard stays on its button, the last one.
func (d *formDialog) toggleAdvanced() {
	d.advanced = !d.advanced
	d.moveTo(-1)
}

// position is where the keyboard is. A click may have moved it to another field.
func (d *formDialog) position() int {
	for i, item := range d.fields() {
		if d.inputs[item.Name] == d.dialog.field {
			return i
		}
	}
	return d.at
}

// moveTo gives the keyboard to a button or a field, whose text it selects. It wraps around.
func (d *formDialog) moveTo(at int) {
	fields := d.fields()
	count := len(fields) + len(d.actions())
	d.at, d.reveal, d.dialog.field = (at+count)%count, true, nil
	if d.at < len(fields) && fields[d.at].Choices == nil {
		input := d.inputs[fields[d.at].Name]
		d.dialog.field, input.anchor, input.caret = input, 0, len(input.text)
	}
}

var choiceSteps = map[string]int{"ArrowRight": 1, "ArrowLeft": -1}

func (d *formDialog) key(chord string) bool {
	fields, at := d.fields(), d.position()
	switch {
	case tabSteps[chord] != 0:
		d.moveTo(at + tabSteps[chord])
	case at >= len(fields) && (chord == "Enter" || chord == "Space"):
		actions := d.actions()
		actions[min(at-len(fields), len(actions)-1)].run()
	case at < len(fields) && fields[at].Choices != nil && choiceSteps[chord] != 0:
		item, count := fields[at], len(fields[at].Choices)
		next := slices.Index(item.Choices, item.Value) + choiceSteps[chord]
		d.pick(item, item.Choices[(next+count)%count])
	default:
		return false
	}
	return true
}

func (d *formDialog) pick(item form.Field, choice string) {
	d.inputs[item.Name].set(choice)
	d.apply()
}

// apply gives the session what was typed, and reports whether it took all of it.
func (d *formDialog) apply() bool {
	for i, item := range d.fields() {
		input := d.inputs[item.Name]
		if input.String() == item.Value {
			continue
		}
		if d.session.Do(item.Command(input.String())) != nil {
			d.moveTo(i)
			return false
		}
		input.set(item.Value) // fields replaces it, unless the text meant the same value
	}
	return true
}

func (d *formDialog) submit() {
	switch {
	case !d.apply():
	case d.question() != nil:
		d.moveTo(len(d.fields()))
	default:
		d.closeDialog()
	}
}

// paste reads configs. A text without a key goes into the field that has the keyboard.
func (d *formDialog) paste(text string) {
	if !strings.ContainsAny(strings.TrimSpace(text), "=:\n") {
		d.Type(strings.TrimSpace(text))
		return
	}
	read := pastedtopic.Command
	if f := d.session.Status().Form; f != nil && f.Drill {
		read = pastedtopic.DrillCommand
	}
	command, note, err := read(text, amount.Lang(d.session.Status().Lang))
	if d.note = note; err != nil {
		d.note = err.Error()
	} else {
		d.do(command)
	}
}

func (d *formDialog) draw(c *column) {
	f, words := d.session.Status().Form, c.kit.T.Words(theme.Body)
	if f == nil {
		return
	}
	var boxes []draw.Box
	for _, item := range d.fields() {
		boxes = append(boxes, d.drawItem(c, item))
	}
	if c.y += 4; f.Problem != "" {
		c.verbatim(f.Problem, words.In(c.kit.T.Gone.Edge))
	} else if !f.Topic {
		c.verbatim(d.say("desktop.form-range", "range", f.Fields[0].Hint), words.In(c.kit.T.Mute))
	}
	if f.Question != nil {
		c.verbatim(f.Question.Text, words.Bold())
	}
	boxes = append(boxes, c.buttons(d.actions()...)...)
	focused := boxes[min(d.position(), len(boxes)-1)]
	if d.dialog.field == nil { // a field shows its focus itself
		c.ring(focused)
	}
	if d.reveal {
		c.target, d.reveal = focused, false
	}
	if d.note != "" {
		c.verbatim(d.note, words)
	}
	for _, section := range f.Answers {
		c.heading(section.Title)
		for _, text := range section.Lines {
			c.paragraph(text)
		}
	}
}

// drawItem returns the box of the field or its choices.
func (d *formDialog) drawItem(c *column, item form.Field) draw.Box {
	const gap, labelShare = 8, 0.4
	label, rest := c.row(fieldHeight+gap/2).Pad(0, gap/4).CutLeft(c.width*labelShare, gap)
	c.kit.TextIn(label, item.Label, c.kit.T.Words(theme.Body))
	if item.Choices == nil {
		d.drawField(rest, d.inputs[item.Name], item.Hint, c.kit.T.Words(theme.Body))
		return rest
	}
	width := (rest.W+gap)/float32(len(item.Choices)) - gap
	for i, choice := range item.Choices {
		d.button(draw.B(rest.X+float32(i)*(width+gap), rest.Y, width, rest.H), item.Name+"/"+choice,
			action{label: choice, on: choice == item.Value, run: func() { d.pick(item, choice) }})
	}
	return rest
}
