package desktop

import (
	"cmp"
	"errors"
	"strings"

	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/ops/box"
	"highwater/text/amount"
	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// ownProblem is the box of the start screen, whose text is the catalog's query. It is never saved.
type ownProblem struct {
	box.Box
	// view is the box's in viewLang, which is "" after a change.
	view     box.View
	viewLang amount.Lang
	// refusal says why the text has no answer, and pasted that it came from the clipboard.
	refusal  error
	pasted   bool
	expanded map[int]bool // rows of a failure table
	figure   answerFigure
	// scene is the lesson that an answer has opened, and back returns to that answer.
	scene string
	back  func()
}

func (a *App) lang() amount.Lang { return amount.Lang(a.session.Status().Lang) }

func (a *App) boxView() *box.View {
	if p := &a.own; p.viewLang != a.lang() {
		p.view, p.viewLang, p.expanded = p.View(a.lang()), a.lang(), map[int]bool{}
	}
	return &a.own.view
}

// readQuery tells what the typed text is.
func (a *App) readQuery() {
	a.own = ownProblem{}
	if a.catalog.searching() {
		query, read := a.catalog.query.String(), a.own.Enter
		if lessonsearch.FormFor(query) != "" {
			read = a.own.Paste
		}
		a.own.refusal = read(query)
		a.dismissOtherSubject()
	}
}

// dismissOtherSubject takes back the causes that were suggested for words alone, if the book does
// not cover those. The search then says so, and a button still leads to the causes.
func (a *App) dismissOtherSubject() {
	v := a.boxView()
	if v.Kind == box.Question && v.Answer != nil && !builtinIndex().Covers(v.Query) {
		a.own.refusal, a.own.viewLang = a.own.TakeAs(box.Question), ""
	}
}

// pasteIntoBox answers a text of the start screen. A question, or a text without an answer, stays
// in the field, as far as it fits.
func (a *App) pasteIntoBox(text string) {
	var pasted ownProblem
	pasted.refusal, pasted.pasted = pasted.Paste(text), true
	a.own = pasted
	if len(text) > box.BytesMax {
		a.showAnswer(pasted.refusal)
		return
	}
	a.dismissOtherSubject()
	if pasted.refusal == nil && a.boxView().Answer == nil {
		a.Type(strings.TrimSpace(text))
		return
	}
	query := &a.catalog.query
	query.set("")
	query.insert(strings.TrimSpace(text[:min(len(text), maxFieldLength)]))
	query.caret, query.anchor = 0, len(query.text)
	a.search(query.String())
	a.showAnswer(pasted.refusal)
}

// showAnswer follows a change of the box, or says why there was none.
func (a *App) showAnswer(err error) {
	a.own.viewLang = ""
	switch {
	case err != nil && a.screen == answerScreen:
		a.form.problem, a.form.blamed, a.form.fields.Offset = box.Explain(err, a.lang()), "", 0
	case err != nil:
		a.own.refusal, a.own.pasted = err, true
	case a.boxView().Answer == nil:
		a.show(startScreen)
	default:
		a.form.problem, a.own.refusal = "", nil
		a.controls.selected = 0
		a.show(answerScreen)
	}
}

func (a *App) addToBox(text string) { a.showAnswer(a.own.Add(text)) }

func (a *App) openBoxLink(address string) error {
	if err := a.own.Open(address); err != nil {
		return errors.New(box.Explain(err, a.lang()))
	}
	a.catalog.query.set("")
	a.showAnswer(nil)
	return nil
}

func (a *App) takeAs(kind string) func() {
	return func() { a.showAnswer(a.own.TakeAs(box.Kind(kind))) }
}

// boxResults says what the text is, and offers its answer before the search's results.
func (c *column) boxResults() {
	t, view := c.kit.T, c.boxView()
	if err := c.own.refusal; err != nil && c.own.pasted { // a typed text may be unfinished
		c.verbatim(box.Explain(err, c.lang()), t.Words(theme.Lead).In(t.Gone.Edge))
		c.otherKinds("")
		return
	}
	kind := lessonsearch.FormFor(c.catalog.query.String())
	offer := func(title, detail string, open func()) {
		c.cards("answer", c.width, []card{{title: title, detail: detail, accent: true, open: open}})
	}
	switch {
	case view.Answer != nil && view.Kind == box.Question:
		kind = string(view.Kind)
		offer(c.say("box.way.suggestions"), view.Answer.Headline, func() { c.showAnswer(nil) })
	case view.Answer != nil:
		kind = string(view.Kind)
		offer(c.say("box.kind."+kind), view.Answer.Headline, func() { c.showAnswer(nil) })
	case kind != "":
		offer(c.say("box.form."+kind), c.say("box.form-about"), c.takeAs(kind))
	default:
		c.otherKinds(c.say("front.box-question") + " ")
	}
	if kind == "" || len(c.catalog.results) > 0 {
		c.searchResults()
	}
}

// otherKinds draws the buttons that correct what a text was taken for.
func (c *column) otherKinds(takenFor string) {
	var kinds []action
	for _, kind := range c.boxView().Kinds {
		kinds = append(kinds, action{label: kind.Label, on: kind.On, run: c.takeAs(kind.ID)})
	}
	at := draw.P(c.x, c.y+buttonHeight+formGap)
	buttons := []action{{label: takenFor + c.say("front.box-other"),
		run: func() { c.showMenu(c.say("page.box-taken"), at, kinds) }}}
	for _, way := range c.boxView().Ways {
		buttons = append(buttons,
			action{label: way.Title, run: func() { c.showAnswer(c.own.See(way.ID)) }})
	}
	c.buttons(buttons...)
}

func (a *App) boxSheet() *sheet {
	view := a.boxView()
	answer := cmp.Or(view.Answer, &form.Answer{})
	s := &sheet{
		id:       string(view.Kind),
		fields:   answer.Fields,
		question: answer.Question,
		answer:   answer,
		set:      a.setInBox,
		paste:    a.addToBox,
		close:    action{label: a.say("page.box-new"), run: a.showStart},
		above:    (*column).boxChoices,
		middle:   (*column).underHeadline,
		isSingle: view.Place != "",
		ways:     view.Ways,
	}
	if view.Suggestions != nil && s.isSingle {
		s.middle = (*column).suggestions
	} else if view.Suggestions != nil {
		s.under = (*column).suggestions
	}
	if view.Table != nil {
		s.under = func(c *column) { a.drawLayoutRows(c, view.Table, a.own.expanded) }
	}
	return s
}

func (a *App) setInBox(item form.Field, text string) (problem string) {
	if err := a.own.Set(item.Name, text); err != nil {
		return box.Explain(err, a.lang())
	}
	a.own.viewLang = ""
	return ""
}

// boxChoices are the kind of the text, what else it had, and its topics.
func (c *column) boxChoices() {
	view, words := c.boxView(), c.kit.T.Words(theme.Body)
	choose := func(key string, choices []box.Choice, run func(id string) func()) {
		var options []action
		for _, choice := range choices {
			options = append(options,
				action{label: choice.Label, on: choice.On, run: run(choice.ID)})
		}
		c.label(c.say(key), "", words)
		c.dropDown(formStop{id: key}, c.say(key), options)
	}
	choose("page.box-taken", view.Kinds, c.takeAs)
	for _, kind := range view.Kinds {
		if kind.Found && !kind.On {
			c.label(c.say("page.box-also"), "", words)
			c.formButton(kind.ID, action{label: kind.Label, run: c.takeAs(kind.ID)})
		}
	}
	if view.Topics != nil {
		choose("page.box-which", view.Topics, func(topic string) func() {
			return func() { c.showAnswer(c.own.Choose(topic)) }
		})
	}
	c.y += formGap
}

func (a *App) copyAnswerLink() {
	l := link.MustParse(a.boxView().Link)
	if l.Fragment() != "" && a.Copy(l.On(a.siteAddress()+string(a.lang())+"/").Readable()) {
		a.notify(a.say("page.copied"))
	}
}

// leaveAnswer notes the way back from a lesson, if an answer is on display.
func (a *App) leaveAnswer(lesson string) {
	switch s := a.sheet(); {
	case s == nil || s.answer == nil:
		a.own.scene = ""
	case a.screen == answerScreen:
		a.own.scene, a.own.back = lesson, func() { a.showAnswer(nil) }
	default:
		here := readLink(a.session.Link()).With("ui", "player")
		a.own.scene, a.own.back = lesson, a.linkOpener(here.String())
	}
}

// answerTools copy the answer's link, or lead back to it from its scene.
func (a *App) answerTools() []action {
	switch {
	case a.screen == answerScreen && a.boxView().Link != "":
		return []action{{label: a.say("page.box-link"), run: a.copyAnswerLink}}
	case a.screen == lessonScreen && a.own.scene == a.session.Status().Lesson && a.sheet() == nil:
		return []action{{label: a.say("desktop.box-back"), run: a.own.back}}
	}
	return nil
}

var configExtensions = []string{".properties", ".yaml", ".yml", ".json", ".tf", ".env", ".txt"}

// openConfigFile is like pasting the file's text.
func (a *App) openConfigFile(path string) error {
	text, err := readFile(path, box.BytesMax+1)
	switch {
	case err != nil:
	case a.screen == answerScreen:
		a.addToBox(string(text))
	default:
		a.showStart()
		a.pasteIntoBox(string(text))
	}
	return err
}
