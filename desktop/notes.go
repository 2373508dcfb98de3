package desktop

import (
	"slices"

	"highwater/docs"
	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/theme"
)

// notes draws the lesson's scenario and terms, and leads to the reference texts.
func (c *column) notes() {
	status := c.session.Status()
	c.buttons(action{label: c.say("front.differences"), run: c.showDifferences},
		action{label: c.say("front.terms"), run: c.showGlossary})
	if status.Scenario != "" {
		c.heading(c.say("page.scenario"))
		c.paragraph(status.Scenario)
	}
	for _, why := range status.Why {
		c.heading(why.Title)
		c.paragraph(why.Text)
	}
	c.terms(status.Terms)
}

func (c *column) terms(terms []app.Term) {
	for _, term := range terms {
		c.heading(term.Name)
		c.paragraph(term.Definition)
	}
}

func (a *App) showGlossary() {
	terms := a.session.Glossary()
	var ways [][]card
	for _, term := range terms {
		ways = append(ways, a.termSection(term))
	}
	a.setDialog(&dialog{title: a.say("front.terms"), body: func(c *column) {
		for i := range terms {
			c.terms(terms[i : i+1])
			c.cards("term", c.width, ways[i])
		}
	}})
}

// termSection leads to where the book explains a term, if it does.
func (a *App) termSection(term app.Term) []card {
	s := builtinBook().Explains(a.texts, term.ID)
	if s == nil {
		return nil
	}
	return []card{{title: s.Title.In(string(a.lang())) + " →", open: a.sectionOpener(s)}}
}

func (a *App) showDifferences() {
	doc, err := article.Parse("differences.md", docs.Differences)
	if err != nil {
		a.reportOpenError(err)
		return
	}
	p := newPage(doc, "en")
	blocks := p.blocks
	if a.screen == lessonScreen {
		blocks = sectionOf(blocks, a.session.Status().Differs)
	}
	a.setDialog(&dialog{title: a.say("front.differences"), body: func(c *column) {
		p.begin()
		pageColumn{column: c, page: p, px: theme.Body, inert: true}.blocks(blocks)
	}})
}

// sectionOf returns the blocks under a heading's anchor, or all of them if none has it.
func sectionOf(blocks []article.Block, anchor string) []article.Block {
	start := slices.IndexFunc(blocks, func(b article.Block) bool { return b.ID == anchor })
	if anchor == "" || start < 0 {
		return blocks
	}
	for end := start + 1; end < len(blocks); end++ {
		if blocks[end].Kind == article.Heading && blocks[end].Level <= blocks[start].Level {
			return blocks[start:end]
		}
	}
	return blocks[start:]
}
