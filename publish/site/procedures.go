package site

import (
	"html/template"

	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/ops/advice"
	"highwater/text/amount"
	"highwater/viz/form"
)

// proceduresPage is the data of web/procedures.html.
type proceduresPage struct {
	frontPage
	Lead       string
	Procedures []form.Procedure
}

func (s site) addProcedures(t *template.Template, base sheet) error {
	lang := amount.Lang(base.Lang)
	p := proceduresPage{frontPage: sidePage(base, "procedures"), Lead: advice.Introduction(lang)}
	for _, procedure := range advice.Procedures {
		p.Procedures = append(p.Procedures, procedure.In(lang))
	}
	return s.render(t, p, base.Lang+"/procedures/index.html")
}

// Links lead to Kafka's documentation of a repair.
func (p proceduresPage) Links(name string) []form.Link {
	return advice.Find(name).Links(amount.Lang(p.Lang))
}

// SceneAddress leads from the directory of a language to a scene, in the book if it can.
func (p proceduresPage) SceneAddress(scene form.Scene) (string, error) {
	keys, err := link.Parse(scene.Link)
	place := lessonsearch.Place{Lesson: keys.Get("lesson"), Variant: keys.Get("variant"),
		Stop: keys.Get("at")}
	if s := p.guide.book.Find(place); s != nil && place.Stop != "" {
		return s.Address(p.Lang), err
	}
	return scene.Page(), err
}
