package desktop

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/ending"
	"highwater/book/link"
	"highwater/ops/advice"
	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/form"
)

// followInPage does what a link or a term of the text says. Its words stand in a box.
func (a *App) followInPage(p *page, l *article.Link, words draw.Box) {
	const noteHeight = 290
	_, isTerm := a.linkedTerm(l.Address)
	target := readLink(l.Address)
	switch {
	case a.playStillAround(p, l):
	case l.Address == "":
		a.pointIntoFigure(p, l)
	case target.Page == "" && target.Anchor() != "" && p.goToAnchor(target.Anchor()):
	case !a.canOpen(a.resolve(p, l.Address)):
		address := strings.TrimPrefix(l.Address, "source:") // a file of the repository
		if a.Copy(address) {
			a.notify(a.say("desktop.address-copied", "address", address))
		}
	default:
		a.reportOpenError(a.openLink(a.resolve(p, l.Address)))
		if isTerm { // its definition opens beside the word
			a.dialog.anchor = draw.P(words.X, min(words.Bottom(), a.layout.window.H-noteHeight))
		}
	}
}

// resolve completes an address of a chapter, which is relative to its page on the site.
func (a *App) resolve(p *page, address string) string {
	if rest, isRelative := strings.CutPrefix(address, "../../"); isRelative && p.chapter != nil {
		return defaultSite + p.lang + "/" + rest
	}
	if rest, isChapter := strings.CutPrefix(address, "../"); isChapter && p.chapter != nil {
		return defaultSite + p.lang + "/articles/" + rest
	}
	return address
}

// canOpen reports whether an address is one of Highwater's, and not of some other site.
func (a *App) canOpen(address string) bool {
	l := readLink(address)
	return a.canOpenLesson(linkedLesson(l)) || isLink(address) && bookPage.MatchString(l.Page)
}

// pointIntoFigure shows the figure of a term or a link, at its stop if it names one. A link that
// names no figure moves the nearest one that has the stop.
func (a *App) pointIntoFigure(p *page, l *article.Link) {
	for distance := range 2 * len(p.figures) {
		index := l.Figure + distance
		if index >= len(p.figures) {
			index = 2*len(p.figures) - 1 - index
		}
		if index < 0 || p.figures[index].player == nil {
			continue
		}
		f := &p.figures[index]
		if l.Stop != "" && !f.player.HasStop(l.Stop) {
			continue
		}
		p.operate(index)
		if !f.staysFor(l) {
			p.leadTo(l, f)
		}
		if aside := p.doc.Figures[index].Aside; p.hides(aside) {
			p.goToAnchor(aside)
		} else if f.share < playsFrom {
			p.revealFigure(f)
		}
		return
	}
}

// bookPage matches the pages of the site that are not lessons. Its groups are the language, the
// chapter, and the name of any other page.
var bookPage = regexp.MustCompile(`^[^?]*?(?:/(en|ru))?/` +
	`(?:(?:articles|routes)/([^/?]+)|(glossary|procedures))(?:/(?:index\.html)?)?(?:\?.*)?$`)

// openBookLink opens a chapter, a term or a procedure, and reports whether the link is to one.
func (a *App) openBookLink(l link.Link) (isOwn bool, err error) {
	m := bookPage.FindStringSubmatch(l.Page)
	if m == nil {
		return false, nil
	}
	lang, route := m[1], course.Builtin().Find(m[2])
	if m[3] == "" && route == nil {
		return true, errors.New(a.say("desktop.unknown-chapter", "name", m[2]))
	}
	if lang != "" {
		a.restyle("lang " + lang)()
	}
	switch {
	case m[3] == "glossary":
		a.showTerm(l.Anchor())
	case m[3] == "procedures":
		a.showProcedure(l.Anchor())
	case !route.IsChapter:
		return true, a.openLink(route.Link(route.Required()[0]))
	default:
		return true, a.openChapter(route, l)
	}
	return true, nil
}

// openChapter goes to an anchor, which may have moved to another page. Like a browser, it shows the
// top of the page for one that it does not know.
func (a *App) openChapter(r *course.Route, l link.Link) error {
	anchor := l.Anchor()
	for _, moved := range r.Moved {
		if moved.Anchor == anchor {
			return a.openLink(defaultSite + string(a.lang()) + "/" + moved.To)
		}
	}
	p := a.book.page
	if p == nil || p.chapter != r || p.lang != string(a.lang()) {
		p = a.chapterPage(r)
	}
	p.sharedTries = ending.SharedTries(l)
	if p.sharedTries != nil {
		anchor = article.EndingID
	}
	if anchor == continueAnchor {
		anchor = a.firstUnread(p.outline)
	}
	if anchor == "" || !p.goToAnchor(anchor) {
		p.place.goTo(0, -scrollEnd)
	}
	a.showPage(p)
	return nil
}

// firstUnread is the anchor of the first section with a scene that has not been read, or "".
func (a *App) firstUnread(outline article.Outline) string {
	for _, section := range outline.Sections {
		if a.settings.CountRead(section.Scenes) < len(section.Scenes) {
			return section.ID
		}
	}
	return ""
}

func (a *App) chapterOpener(r *course.Route, anchor string) func() {
	return func() { a.reportOpenError(a.openChapter(r, link.Link{}.WithAnchor(anchor))) }
}

// linkedTerm returns the entry of the glossary that an address names.
func (a *App) linkedTerm(address string) (term app.Term, found bool) {
	l := readLink(address)
	if m := bookPage.FindStringSubmatch(l.Page); m == nil || m[3] != "glossary" {
		return term, false
	}
	return a.findTerm(l.Anchor())
}

func (a *App) findTerm(id string) (term app.Term, found bool) {
	terms := a.session.Glossary()
	at := slices.IndexFunc(terms, func(t app.Term) bool { return t.ID == id })
	if at < 0 {
		return term, false
	}
	return terms[at], true
}

// showTerm shows one definition, or the whole glossary if it has no such entry.
func (a *App) showTerm(id string) {
	term, found := a.findTerm(id)
	if !found {
		a.showGlossary()
		return
	}
	way := a.termSection(term)
	a.setDialog(&dialog{title: term.Name, submit: a.closeDialog, body: func(c *column) {
		if c.dialog.isMenu() {
			c.rich(term.Name, c.kit.T.Words(lineSize).Bold())
		}
		c.rich(term.Definition, c.kit.T.Words(lineSize))
		c.cards("term", c.width, way)
		c.buttons(action{label: c.say("front.terms"), run: c.showGlossary})
	}})
}

// showProcedure shows one, or lists all if none has the name.
func (a *App) showProcedure(name string) {
	var list []card
	for _, procedure := range advice.Procedures {
		p := procedure.In(a.lang())
		if p.Name == name {
			a.setDialog(&dialog{title: p.Title, wide: true, body: func(c *column) {
				c.form.stops = nil // its button is no part of a form
				c.procedure("procedure", p)
				c.references("procedure", form.Part{Links: procedure.Links(c.lang())})
				c.buttons(action{label: c.say("desktop.back"), run: c.closeDialog, on: true})
			}})
			return
		}
		list = append(list, card{title: p.Title, open: func() { a.showProcedure(p.Name) }})
	}
	a.setDialog(&dialog{title: a.say("front.procedures"), body: func(c *column) {
		c.paragraph(advice.Introduction(c.lang()))
		c.cards("procedure", c.width, list)
	}})
}

// linkedChapter returns the route whose page an address names, or nil.
func linkedChapter(l link.Link) *course.Route {
	if m := bookPage.FindStringSubmatch(l.Page); m != nil {
		return course.Builtin().Find(m[2])
	}
	return nil
}
