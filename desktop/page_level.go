package desktop

import (
	"highwater/book/lessonsearch"
	"highwater/publish/article"
)

// saveLevel keeps the progress of a figure that is a level, if it has changed. A talk is no game of
// the reader's, which returns after it.
func (a *App) saveLevel(p *page, f *pageFigure) {
	if f.inTalk && !a.isTalking() && f.player.Level() != nil {
		a.reportOpenError(f.player.Restart())
		f.player.Resume(f.saved)
		a.dirty = true
	}
	f.inTalk = a.isTalking()
	keys, isOwn := f.player.Progress()
	if !isOwn || keys == f.saved || f.inTalk {
		return
	}
	if a.settings.Levels == nil {
		a.settings.Levels = map[string]string{}
	}
	a.settings.Levels[f.player.Report.Lesson] = keys
	f.saved = keys
	p.sharedTries = nil
}

// drawTaught links a level's accident to the section that teaches it.
func (v figureView) drawTaught() {
	if v.Level() == nil || v.Level().Scene == "" {
		return
	}
	section := builtinBook().Taught[v.Level().Scene]
	if section == nil {
		return
	}
	v.drawText(v.lay(section, lineSize, proseLeading, func() []article.Span {
		lang := v.page.lang
		title := lessonsearch.Place{Section: section}.Heading(v.texts, lang, "")
		link := &article.Link{Address: defaultSite + lang + "/" + section.Address(lang), Figure: -1}
		return []article.Span{{Text: title + "\u00a0→", Link: link}}
	}), v.kit.T.Ink)
}
