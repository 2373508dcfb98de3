package desktop

import (
	"cmp"
	"errors"
	"net/url"
	"regexp"
	"strings"

	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/ops/box"
	"highwater/viz/app/links"
	"highwater/viz/theme"
)

// defaultSite is where `highwater serve` listens.
const defaultSite = "http://127.0.0.1:8080/"

var lessonInPath = regexp.MustCompile(`^https?://[^?]*/(?:en|ru)/([^/?]+)`)

// linkedLesson returns the ID of the lesson that a link names, or "".
func linkedLesson(l link.Link) string {
	machine, _, _ := strings.Cut(l.Get("machine"), "~")
	var ofPage string
	if m := lessonInPath.FindStringSubmatch(l.Page); m != nil {
		ofPage = m[1]
	}
	return cmp.Or(l.Get("lesson"), machine, ofPage)
}

// readLink returns the keys that can be read. Only openLink tells the user about the others.
func readLink(address string) link.Link {
	l, _ := link.Parse(address)
	return l
}

func isLink(text string) bool {
	return strings.HasPrefix(text, "http://") || strings.HasPrefix(text, "https://") ||
		strings.HasPrefix(text, "#") || strings.HasPrefix(text, "lesson=")
}

func validSite(address string) bool {
	u, err := url.Parse(address)
	isWeb := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
	return isWeb && u.User == nil && !strings.ContainsAny(address, "#? ")
}

// withoutLook leaves the theme, the motion and the layout to whoever opens a link.
func withoutLook(l link.Link) link.Link { return l.Without("theme", "motion", "ui") }

// openLink opens a link from any Highwater site, without using the network. It opens all that it
// can read, and names a key that it cannot.
func (a *App) openLink(address string) error {
	if box.IsLink(address) {
		return a.openBoxLink(address)
	}
	l, err := link.Parse(address)
	if bad, isBad := errors.AsType[*link.ValueError](err); isBad {
		err = errors.New(a.say("link.value",
			"name", links.Short(bad.Name), "value", links.Short(bad.Value)))
	}
	return errors.Join(a.goTo(l), err)
}

// goTo opens a place in the book, a scene or a moment of a lesson. The user's theme stays.
func (a *App) goTo(l link.Link) error {
	if !l.Has("machine") { // a shared game's page may be a post that the app does not have
		if isOwn, err := a.openBookLink(l); isOwn {
			return err
		}
	}
	id := linkedLesson(l)
	if id == "" {
		return errors.New(a.say("desktop.not-a-link"))
	}
	if !a.canOpenLesson(id) {
		return errors.New(a.say("desktop.unknown-lesson", "name", id))
	}
	if id == course.Sandbox && !l.Has("lesson") && lessonsearch.IsBare(l) {
		a.takeLanguage(l)
		a.openSandbox()
		return nil
	}
	if isOpened, err := a.openInBook(id, l); isOpened {
		return err
	}
	l = withoutLook(l)
	history := a.session.HistoryOpenedBy(l.On("").String())
	return a.playAhead(history, func() error {
		if history.Text != "" {
			delete(a.ownLessons, lesson.LinesID)
		}
		a.leaveAnswer(id)
		a.show(lessonScreen)
		return a.session.OpenLink(l.String())
	})
}

func (a *App) canOpenLesson(id string) bool {
	_, isListed := a.findLesson(id)
	_, hasSuccessor := a.findLesson(migrate.Successor(id))
	return isListed || hasSuccessor || id == lesson.LinesID
}

func (a *App) siteAddress() string {
	return strings.TrimRight(strings.TrimSuffix(a.settings.Site, "index.html"), "/") + "/"
}

// hasLink reports whether a site has what is on screen.
func (a *App) hasLink() bool {
	return a.screen == lessonScreen || a.screen == pageScreen && a.book.page.path == ""
}

func (a *App) link() string {
	p := a.book.page
	if a.screen == pageScreen && p.scene != nil {
		here := p.sceneLink()
		return here.On(a.siteAddress() + here.Page).String()
	}
	if a.screen == pageScreen {
		here := p.address()
		return here.On(a.siteAddress() + p.lang + here.Page).Readable()
	}
	here, status := withoutLook(readLink(a.session.Link())), a.session.Status()
	if status.Question != nil || status.Heading != "" || status.Task != "" { // no scene shows it
		here = here.With("ui", "player")
	}
	return here.On(a.siteAddress()).String()
}

// copyReport copies the incident, with a link that leaves the theme to whoever opens it.
func (a *App) copyReport() {
	if a.refusesToShare() {
		return
	}
	site := a.siteAddress()
	a.Copy(strings.ReplaceAll(a.session.IncidentReport(site), site+a.session.Link(), a.link()))
}

func (a *App) copyLink() {
	if a.refusesToShare() {
		return
	}
	if a.Copy(a.link()) {
		a.notify(a.say("page.copied"))
	}
}

func (a *App) showOpenLink() {
	var input field
	open := func() { a.reportOpenError(a.openLink(input.String())) }
	a.setDialog(&dialog{title: a.say("desktop.open-link"), field: &input, submit: open,
		body: func(c *column) {
			a.drawField(c.row(fieldHeight), &input, "https://…/#lesson=compaction&at=pass",
				c.kit.T.Data(theme.Body))
			c.y += 6
			c.buttons(action{label: a.say("desktop.open"), run: open, on: true},
				action{label: a.say("desktop.paste"), run: a.paste})
		}})
}

func (a *App) showShare() {
	if a.refusesToShare() {
		return
	}
	var site field
	site.set(a.settings.Site)
	a.setDialog(&dialog{title: a.say("page.share"), field: &site, submit: a.copyLink,
		body: func(c *column) {
			t, address := c.kit.T, strings.TrimSpace(site.String())
			if validSite(address) {
				a.settings.Site = address
			}
			c.kit.TextIn(c.row(26), a.link(), t.Data(theme.Small))
			c.buttons(action{label: a.say("desktop.copy-link"), run: a.copyLink, on: true})
			if status := a.session.Status(); status.History != nil {
				c.buttons(action{label: a.say("desktop.history-markdown"),
					run: func() { a.Copy(a.session.HistoryMarkdown(a.siteAddress())) }})
			} else if a.ownLessons[status.Lesson] != nil {
				c.hint(a.say("desktop.link-needs-file"))
			}
			c.heading(a.say("desktop.site"))
			a.drawSiteField(c, &site)
			c.heading(a.say("desktop.picture"))
			c.buttons(a.pictureActions()...)
		}})
}

func (a *App) drawSiteField(c *column, site *field) {
	t := c.kit.T
	a.drawField(c.row(fieldHeight), site, defaultSite, t.Data(theme.Body))
	c.y += controlsGap
	if !validSite(strings.TrimSpace(site.String())) {
		c.rich(a.say("desktop.site-invalid"), t.Words(theme.Body).In(t.Gone.Edge))
	}
	c.hint(a.say("desktop.site-about"))
}

// copyAddress copies a figure's link. The default site is the user's own computer, so it asks once
// for another.
func (a *App) copyAddress(l link.Link) {
	switch isLocal := a.settings.Site == defaultSite; {
	case isLocal && !a.settings.SiteAsked:
		a.askForSite(l)
	case !a.Copy(l.On(a.siteAddress() + l.Page).String()):
	case isLocal:
		a.notify(a.say("desktop.copied-local"))
	default:
		a.notify(a.say("page.copied"))
	}
}

func (a *App) askForSite(l link.Link) {
	var site field
	site.set(a.settings.Site)
	submit := func() {
		if address := strings.TrimSpace(site.String()); validSite(address) {
			a.settings.Site, a.settings.SiteAsked = address, true
			a.closeDialog()
			a.copyAddress(l)
		}
	}
	a.setDialog(&dialog{title: a.say("desktop.site"), field: &site, submit: submit,
		body: func(c *column) {
			a.drawSiteField(c, &site)
			c.buttons(action{label: a.say("desktop.copy-link"), run: submit, on: true})
		}})
}
