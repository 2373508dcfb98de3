package desktop

import (
	"fmt"
	"slices"

	"highwater/book/ending"
	"highwater/publish/article"
	"highwater/text/i18n"
	"highwater/text/markup"
)

// shop is the book's ending: the reader's designs, or those of a shared link.
type shop struct {
	parts []*ending.Part
	// tries are those that the summaries were made for.
	tries     []string
	summaries []ending.Summary
	// blocks has the text of each summary, which its configs follow.
	blocks [][]article.Block
}

// shopTries are somebody else's until the reader plays.
func (a *App) shopTries(p *page) (tries []string) {
	if p.sharedTries != nil {
		return p.sharedTries
	}
	for _, l := range p.chapter.Lessons {
		keys := readLink(a.settings.Levels[l.ID])
		tries = append(tries, ending.Tries(l.ID, keys.Get("tries"))...)
	}
	return tries
}

// loadShop sums the designs up in the background, whenever they have changed.
func (a *App) loadShop(p *page) {
	isEnding := func(b article.Block) bool { return b.Kind == article.Ending }
	if a.book.loading || p.chapter == nil || !slices.ContainsFunc(p.blocks, isEnding) {
		return
	}
	fresh := shop{parts: p.shop.parts, tries: a.shopTries(p)}
	if slices.Equal(fresh.tries, p.shop.tries) {
		return
	}
	w := shopWriter{texts: a.texts, lang: p.lang, ownerKey: "ending.own"}
	if p.sharedTries != nil {
		w.ownerKey = "ending.shared"
	}
	a.load(func() error {
		w.fill(&fresh)
		return nil
	}, func(err error) {
		p.shop = fresh
		if err != nil {
			p.shop = shop{tries: fresh.tries}
			a.showProblems(p, err)
		}
	})
}

type shopWriter struct {
	texts          *i18n.Texts
	lang, ownerKey string
}

func (w shopWriter) say(key string) string { return w.texts.Say(i18n.Lang(w.lang), key) }

func (w shopWriter) fill(s *shop) {
	if s.parts == nil {
		s.parts = builtin(ending.Parts(builtinLessons()))
	}
	for _, part := range s.parts {
		design, ownerKey := part.Choose(s.tries), w.ownerKey
		if design == nil {
			design, ownerKey = part.Example(), "ending.example"
		}
		summary := builtin(part.Summarize(design, w.texts, w.lang))
		s.summaries = append(s.summaries, summary)
		s.blocks = append(s.blocks, w.blocksOf(summary, w.say(ownerKey)))
	}
}

func (w shopWriter) blocksOf(s ending.Summary, owner string) []article.Block {
	const subsection = 3
	blocks := []article.Block{
		{Kind: article.Heading, Level: subsection, Spans: spansOf(s.Title, nil)},
		paragraphOf("*"+owner+".* "+w.say("ending.under-choice"), nil)}
	for _, choice := range s.Choices {
		if choice.Prevents == nil {
			choice.Label += "\n" + w.say("ending.prevents-none")
		}
		blocks = append(blocks, article.Block{Kind: article.ListItem, Text: "•",
			Blocks: []article.Block{paragraphOf(choice.Label, choice.Prevents)}})
	}
	if s.Threats != nil {
		blocks = append(blocks, article.Block{Kind: article.Quote,
			Blocks: []article.Block{paragraphOf(w.say("ending.threats"), s.Threats)}})
	}
	limits := "*" + w.say("ending.not-tried") + ".* "
	for _, sentence := range s.Searched {
		limits += sentence + " "
	}
	return append(blocks, paragraphOf(limits+w.say("level.not-tried"), nil))
}

// paragraphOf has a text, and a line for each accident.
func paragraphOf(text string, accidents []ending.Accident) article.Block {
	spans := spansOf(text, nil)
	for _, a := range accidents {
		spans = append(spans, article.Span{Text: "\n"})
		spans = append(spans, spansOf(a.Text(), &article.Link{Address: a.Address, Figure: -1})...)
	}
	return article.Block{Kind: article.Paragraph, Spans: spans}
}

func spansOf(text string, link *article.Link) (spans []article.Span) {
	for _, p := range markup.Pieces(text) {
		spans = append(spans,
			article.Span{Text: p.Text, Code: p.Code, Emphasis: p.Emphasis, Link: link})
	}
	return spans
}

func (c pageColumn) drawShop() {
	s := &c.page.shop
	if s.blocks == nil {
		return
	}
	for i, summary := range s.summaries {
		c.blocks(s.blocks[i])
		for j, block := range summary.Configs {
			c.drawConfigs(fmt.Sprint("configs/", i, "/", j), block)
		}
	}
	c.blocks([]article.Block{{Kind: article.Rule}, paragraphOf(c.say("ending.configs"), nil)})
	c.y += c.px * blockGap
	share := func() {
		chapter := c.page.lang + "/articles/" + c.page.chapter.ID + "/"
		c.copyAddress(ending.Share(s.summaries).On(chapter))
	}
	c.offerButtons(action{label: c.say("ending.share"), run: share})
}

// drawConfigs needs an id for the keyboard, because several buttons have one label.
func (c pageColumn) drawConfigs(id string, block ending.Block) {
	c.y += c.px * blockGap
	c.blocks([]article.Block{{Kind: article.Verbatim, Text: block.Text}})
	c.y += c.px * blockGap
	copyText := func() {
		if c.Copy(block.Text) {
			c.notify(c.say("ending.copied"))
		}
	}
	box := c.buttons(action{label: block.Action, run: copyText, on: true})[0]
	c.offerToKeyboard(pageStop{id: id, label: block.Action, box: box, press: copyText})
	c.y += c.px * blockGap
}
