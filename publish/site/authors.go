package site

import (
	"fmt"
	"html/template"
	"strings"

	"highwater/publish/article"
	"highwater/publish/claims"
	"highwater/publish/plans"
)

// authorsPage is the data of web/authors.html.
type authorsPage struct {
	frontPage
	// Figure is what Block draws.
	Block  string
	Figure template.HTML
	Plans  []shownPlan
}

const sampleBlock = "```highwater\nlesson: deleted-comes-back\nscene: key-returns\n```"

// shownPlan is a built-in plan. Lang is that of its article, whatever the page's.
type shownPlan struct {
	Name, Title, Lang, Source string
	Sections                  []shownSection
}

type shownSection struct {
	Words   string
	Claims  []claims.Claim
	Figures []template.HTML
}

func (s site) addAuthors(t *template.Template, base sheet) error {
	p := authorsPage{frontPage: sidePage(base, "authors")}
	folder := base.Lang + "/authors/"
	figure, err := s.addSceneOrPlace(t, p.sheet, blockKey{lang: base.Lang, source: sampleBlock},
		folder+"sample.html")
	if err != nil {
		return err
	}
	p.Block, p.Figure = sampleBlock, template.HTML(figure)
	for _, name := range plans.Names {
		plan, err := s.addPlan(t, p.sheet, folder, name)
		if err != nil {
			return err
		}
		p.Plans = append(p.Plans, plan)
	}
	return base.schedule.add(s, func(s site) (err error) {
		p.Cards, err = base.lessons.accounts(base.Lang)
		if err != nil {
			return err
		}
		return s.render(t, p, folder+"index.html")
	}, folder+"index.html")
}

// addPlan adds the figures of a plan to the page in a folder.
func (s site) addPlan(t *template.Template, base sheet, folder, name string) (shownPlan, error) {
	doc, err := article.ReadPlan(name)
	if err != nil {
		return shownPlan{}, err
	}
	plan := shownPlan{Name: name, Title: doc.Outline().Sections[0].Title, Lang: doc.Lang(),
		Source: string(doc.Source())}
	for i, f := range doc.Figures {
		markup, err := s.addSceneOrPlace(t, base, planBlock(doc, f),
			fmt.Sprintf("%s%s-%d.html", folder, name, i+1))
		if err != nil {
			return shownPlan{}, err
		}
		if i == 0 || doc.Figures[i-1].Section() != f.Section() {
			plan.Sections = append(plan.Sections,
				shownSection{Words: strings.Trim(f.Section(), `"`),
					Claims: doc.ClaimsOf(f.Section(), base.Lang)})
		}
		section := &plan.Sections[len(plan.Sections)-1]
		section.Figures = append(section.Figures, template.HTML(markup))
	}
	return plan, nil
}
