package desktop

import (
	"highwater/ops/box"
	"highwater/ops/pastedtopic"
	"highwater/viz/draw"
	"highwater/viz/form"
)

// isSliderValue reports whether a form stays closed until the reader asks for it.
func isSliderValue(f *form.Form) bool { return f != nil && !f.Topic && !f.Producer }

// showOwnValue puts the field for a slider's value into the lesson's column.
func (a *App) showOwnValue() {
	a.ownValue = isSliderValue(a.session.Status().Form)
	if !a.ownValue {
		return
	}
	if s := a.sheet(); s != nil {
		a.form.focusOn(formStop{id: s.fields[0].Name, item: &s.fields[0]})
		a.form.reveal, a.console.focused = true, false
	}
}

// sessionSheet is the open form of a slider, a topic, a drill or a producer, or nil.
func (a *App) sessionSheet() *sheet {
	status := a.session.Status()
	f := status.Form
	a.ownValue = a.ownValue && isSliderValue(f)
	if f == nil || isSliderValue(f) && !a.ownValue {
		return nil
	}
	s := &sheet{id: f.Title, fields: f.Fields, question: f.Question, answer: f.Answer,
		set: a.setInSession}
	if f.Answer != nil {
		s.fields = f.Answer.Fields
	} else {
		s.above = func(c *column) { c.formTitle(f) }
	}
	if f.Topic {
		s.paste = a.pasteIntoSession
	}
	if isSliderValue(f) || status.Topic == nil {
		s.close = action{label: a.say("ui.close"), run: func() { a.ownValue = false }}
		s.below = func(c *column) { c.hint(a.say("desktop.form-range", "range", f.Fields[0].Hint)) }
		return s
	}
	s.close = action{label: status.Topic.Label, run: a.command(status.Topic.Line)}
	if f.Answer == nil {
		s.below = func(c *column) {
			c.hints(f.Answers[0].Lines[1:]...)
			c.sections(f.Answers[1:])
		}
	}
	return s
}

// formTitle also gives the first answer, if the form hides the caption that has it.
func (c *column) formTitle(f *form.Form) {
	c.heading(f.Title)
	if f.Answers != nil && c.layout.formInColumn {
		c.paragraph(f.Answers[0].Lines[0])
	}
}

func (a *App) setInSession(item form.Field, text string) (problem string) {
	if a.session.Do(item.Command(text)) != nil {
		return a.session.Status().Console.Error
	}
	a.ownValue = false // the caption returns, to tell the outcome
	return ""
}

func (a *App) pasteIntoSession(text string) {
	f, read := &a.form, pastedtopic.Command
	if a.session.Status().Form.Drill {
		read = pastedtopic.DrillCommand
	}
	f.problem, f.blamed, f.fields.Offset = "", "", 0
	if len(text) > box.BytesMax {
		f.problem = a.say("page.box-too-long")
		return
	}
	command, note, err := read(text, a.lang())
	if err != nil {
		f.problem = box.Explain(err, a.lang())
		return
	}
	a.do(command)
	if a.session.Status().Form.Answer == nil { // an answer has its own remarks
		f.note = note
	}
}

// placeForm gives a form the whole content, the lesson's column, or a part of the content.
func (a *App) placeForm(l *layout) {
	const columnBesideFrom, lowerShare = 1024, 0.4
	switch s := a.sheet(); {
	case s == nil || l.content.Empty():
	case s.answer != nil:
		l.form, l.content = l.content, draw.Box{}
	case a.ownValue || l.content.W >= columnBesideFrom && a.session.Status().Sandbox == nil:
		l.formInColumn = true
	case l.content.W >= formBesideFrom:
		l.form, l.content = l.content.CutLeft(formWidth(l.content), 0)
	default:
		l.form, l.content = l.content.CutBottom(l.content.H*lowerShare, 0)
	}
}
