package desktop

import (
	"unicode/utf8"

	"highwater/sim/completion"
	"highwater/viz/cluster"
	"highwater/viz/parts/scroll"
)

// completer caches the completions of the text before the caret.
type completer struct {
	typed    string
	words    []string
	scroller scroll.Area
}

// completions returns the candidates for the word at the caret.
func (a *App) completions() []string {
	c := &a.console.completer
	if typed := a.console.input.beforeCaret(); typed != c.typed {
		c.typed, c.words, c.scroller.Offset = typed, a.completionChoices().Words, 0
	}
	return c.words
}

func (a *App) completionChoices() completion.Choices {
	return completion.InConsole(a.console.input.beforeCaret(), a.namesOnScreen())
}

// namesOnScreen are those of the lesson, and of its cluster at the playhead.
func (a *App) namesOnScreen() (n completion.Names) {
	status := a.session.Status()
	for _, l := range status.Lessons {
		n.Lessons = append(n.Lessons, l.ID)
	}
	for _, stop := range status.Stops {
		n.Stops = append(n.Stops, stop.ID)
	}
	for _, v := range status.Variants {
		n.Variants = append(n.Variants, v.ID)
	}
	w := a.session.Timeline().World(status.Step)
	for b := range w.AllBrokers() {
		n.Brokers = append(n.Brokers, b.ID.String())
	}
	for _, p := range w.Producers {
		n.Producers = append(n.Producers, p.Client.Name)
	}
	for _, c := range w.Consumers {
		n.Readers = append(n.Readers, c.Name)
	}
	for _, m := range w.Members {
		n.Members = append(n.Members, m.Name)
	}
	for _, m := range w.Makers {
		n.Makers = append(n.Makers, m.Name)
	}
	for _, m := range cluster.Messages(w) {
		n.Messages = append(n.Messages, cluster.MessageName(m.ID))
	}
	for _, g := range w.Groups {
		n.Groups = append(n.Groups, g.Name)
	}
	for i := range w.Clusters {
		for _, topic := range cluster.TopicList(w, i) {
			if !topic.Internal() {
				n.Topics = append(n.Topics, topic.Name)
			}
		}
	}
	return n
}

// completeInput extends the word at the caret as far as all candidates agree.
func (a *App) completeInput() {
	if choices := a.completionChoices(); len(choices.Words) > 0 {
		a.console.input.replaceTyped(choices.Typed, choices.Common())
	}
}

func (a *App) acceptCompletion(word string) {
	a.console.focused = true
	a.console.input.replaceTyped(a.completionChoices().Typed, completion.Finished(word))
}

func (f *field) beforeCaret() string { return string(f.text[:f.caret]) }

// replaceTyped replaces the text that ends at the caret.
func (f *field) replaceTyped(typed, word string) {
	f.anchor = f.caret - utf8.RuneCountInString(typed)
	f.insert(word)
}
