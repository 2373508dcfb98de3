package desktop

import (
	"highwater/ops/causescene"
	"highwater/ops/symptom"
	"highwater/publish/article"
	"highwater/viz/form"
	"highwater/viz/theme"
)

// answerFigure is the scene that plays in the box's answer, as a page with one figure.
type answerFigure struct {
	name string
	*page
}

// followAnswerFigure opens the scene of the answer on display, in the window's language.
func (a *App) followAnswerFigure() {
	figure, lang := a.boxView().Figure, string(a.lang())
	switch shown := a.own.figure; {
	case figure == nil:
		a.own.figure = answerFigure{}
	case shown.name != figure.Name || shown.lang != lang:
		scene, _ := causescene.Named(figure.Name)
		doc, err := article.Parse(scene.Name, []byte(scene.Block()))
		if err != nil {
			panic(err) // it is built in
		}
		a.own.figure = answerFigure{name: scene.Name, page: newPage(doc, lang)}
	}
}

// underHeadline draws the scene, and what a diagnosis has besides.
func (c *column) underHeadline() {
	view := c.boxView()
	if shown := c.own.figure.page; shown != nil && view.Figure != nil {
		c.hint(view.Figure.Note)
		shown.begin()
		pageColumn{column: c, page: shown}.figure(0)
		if f := shown.figures[0]; f.player != nil {
			c.stop(f.box, formStop{id: "figure", press: func() {
				shown.operate(0)
				f.player.Toggle()
			}})
		}
		if own := view.Figure.Own; own != nil {
			c.formButton("scene", action{label: own.Label, run: c.linkOpener(own.Link)})
		}
	}
	if d := view.Diagnosis; d != nil {
		c.check(d)
		c.remedy(d.Remedy)
	}
}

func (c *column) check(d *symptom.Diagnosis) {
	words := c.kit.T.Words(theme.Lead).Bold()
	if d.Command == "" {
		c.label(c.say("page.box-check"), "", words)
	} else {
		c.label(c.say("page.box-check"), c.say("page.box-check-reads"), words)
		c.copyable("check", d.Command)
		c.y += formGap
	}
	c.paragraph(d.Check)
}

func (c *column) remedy(remedy *form.Part) {
	if remedy == nil {
		return
	}
	c.fold("page.box-remedy", &c.form.unfolded)
	if c.form.unfolded {
		for _, text := range remedy.Lines {
			c.paragraph(text)
		}
		c.references("remedy", *remedy)
	}
}
