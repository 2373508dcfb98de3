package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/internal/base/markup"
	"highwater/internal/base/subject"
	"highwater/internal/ui/bare"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
	"highwater/viz/internal/machine"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/internal/replay"
	"highwater/viz/internal/words/damage"
)

// pinsMax is how many moves, and how many harms, the bar shows around the present.
const pinsMax = 24

// writer words a game.
type writer struct {
	*scripted
	texts *i18n.Texts
	lang  i18n.Lang
}

func (w writer) say(key string, args ...any) string { return w.texts.Say(w.lang, key, args...) }

// View is to be read only.
func (g *scripted) View(texts *i18n.Texts, lang i18n.Lang) *View {
	if g.view != nil && g.view.lang == lang {
		return g.view
	}
	w := writer{scripted: g, texts: texts, lang: lang}
	board := &machine.Board{Bar: w.timeBar(), Cards: w.cards()}
	w.addDares(board)
	w.addLine(board)
	v := &View{lang: lang, Line: board.Line, State: stateOf(board), Report: new(w.report()),
		Panel: machine.Panel{Board: board}}
	if g.hasMoves() {
		v.Share = new(g.linkWith(g.tourKeys))
	}
	g.view = v
	return v
}

func (w writer) button(line, key string) invite.Move {
	return invite.Move{Line: line, Label: w.say(key), Name: w.say(key)}
}

func wordDare(texts *i18n.Texts, lang i18n.Lang, task *lesson.Task, isDone bool) machine.Dare {
	dare := machine.Dare{Text: task.Text.In(string(lang)), Done: isDone}
	dare.Say = markup.Plain(dare.Text)
	if isDone {
		dare.Say = texts.Say(lang, "page.task-done") + " " + dare.Say
	}
	return dare
}

func (w writer) addDares(b *machine.Board) {
	for i, d := range w.dares {
		dare := wordDare(w.texts, w.lang, d.Task, d.Won)
		dare.Next = i == w.currentDare()
		b.Dares = append(b.Dares, dare)
	}
	if w.solvable() != nil {
		b.Solve = w.button("machine solve", "machine.solve")
	}
}

func (w writer) addLine(b *machine.Board) {
	account := w.account()
	b.Line = account.Text
	switch {
	case w.explains:
		b.Why, b.Reasons = w.button("machine why", "machine.close"), w.reasons(account)
	case account.because != "" || account.cause != nil:
		b.Why = w.button("machine why", "machine.why")
	}
}

func stateOf(b *machine.Board) string {
	sentences := slices.Clone(b.Reasons)
	for i := range sentences {
		sentences[i] = markup.Plain(sentences[i])
	}
	for _, card := range b.Cards {
		if !card.Closed {
			sentences = append(sentences, card.Press.Name+".")
		}
	}
	for _, dare := range b.Dares {
		if dare.Done || dare.Next {
			sentences = append(sentences, dare.Say)
		}
	}
	return strings.Join(sentences, " ")
}

func (w writer) worldName(world int) string {
	param := w.worlds[world].stop().Game.Worlds
	if param == nil {
		return w.say("machine.result")
	}
	label := w.worlds[world].home.Played.Rename(param.Labels[world].In(string(w.lang)))
	return cmp.Or(label, param.Name+"="+param.Values[world])
}

func (w writer) cards() (cards []machine.Card) {
	for i, s := range w.worlds {
		card := machine.Card{Title: markup.Plain(w.worldName(i)), Closed: !w.isOpen(i)}
		card.Harm, card.Price = s.stop().Game.Card(s.moment.World, s.moment.Timeline,
			string(w.lang))
		cards = append(cards, card)
	}
	for i := range cards {
		card := &cards[i]
		if card.Closed {
			card.Press = w.invitation(i)
			card.Press.Name = card.Title + ": " + card.Press.Label
			continue
		}
		if missed := len(w.notes(i, replay.Missed, w.now)); missed > 0 {
			card.Remark = w.say("machine.skipped", "n", missed)
		} else if i != w.first && w.hasMoves() && w.now == w.end &&
			endAlike(card, &cards[w.first]) && w.hasSameDamage(i) {
			card.Remark = w.say("machine.same")
			if card.Price != cards[w.first].Price {
				card.Remark = w.say("machine.other-price")
			}
		}
		said := slices.DeleteFunc([]string{card.Harm.Text, card.Price.Text, card.Remark},
			func(text string) bool { return text == "" })
		card.Press = invite.Move{Line: worldLine(i), Setting: card.Title, Chosen: i == w.shown,
			Name: card.Title + ": " + markup.Plain(strings.Join(said, ", "))}
	}
	return cards
}

// endAlike reports whether two cards tell the same harm. A warning is no result yet, and a price
// counts if it is a harm itself.
func endAlike(card, other *machine.Card) bool {
	isHarm := card.Price.Tone == subject.Bad || other.Price.Tone == subject.Bad
	return card.Harm == other.Harm && card.Harm.Tone != subject.Warn &&
		(!isHarm || card.Price == other.Price)
}

// hasSameDamage compares a world with the first one, also in what their cards do not tell.
func (w writer) hasSameDamage(world int) bool {
	own, first := w.worlds[world].moment.World, w.worlds[w.first].moment.World
	return !slices.ContainsFunc(damage.Kinds[:], func(kind string) bool {
		return damage.Total(own.Counters(), nil, kind) != damage.Total(first.Counters(), nil, kind)
	})
}

// invitation is the button on the card of a world that the reader has not seen.
func (w writer) invitation(world int) invite.Move {
	if !w.hasMoves() {
		return w.button(worldLine(world), "machine.try")
	}
	button := w.button(worldLine(world), "machine.replay")
	button.Urges = slices.ContainsFunc(w.dares, func(d Dare) bool { return d.Won })
	return button
}

func (w writer) timeBar() machine.Bar {
	from, length := w.bar()
	share := func(at api.Span) float32 { return float32(max(at-from, 0)) / float32(length) }
	bar := machine.Bar{Now: share(w.now), End: share(w.end), Name: w.say("embed.timeline"),
		Line: "machine share="}
	known := w.end
	if w.show != noShow { // it does not give its end away
		known = w.now
	}
	missed := w.notes(w.shown, replay.Missed, w.end)
	last := min(len(w.script.Until(w.now))+pinsMax/2, len(w.script.Until(known)))
	for i := max(last-pinsMax, 0); i < last; i++ {
		pin := w.pinOf(w.script[i])
		pin.At = share(w.script[i].At)
		pin.Missed = slices.ContainsFunc(missed, func(n replay.Note) bool { return n.Press == i })
		bar.Pins = append(bar.Pins, pin)
	}
	harms := w.notes(w.shown, replay.Damaged, known)
	for _, n := range harms[max(len(harms)-pinsMax, 0):] {
		verb := markup.Plain(n.Result.In(string(w.lang)))
		bar.Pins = append(bar.Pins, machine.Pin{At: share(n.At), Verb: verb, Harm: true})
	}
	return bar
}

// pinOf names a press: a broker by its number, and a message by its record's value.
func (w writer) pinOf(p replay.Press) machine.Pin {
	move := w.moveOf(p)
	if move == nil {
		verb, _, _ := strings.Cut(p.Object, " ")
		return machine.Pin{Verb: verb}
	}
	pin := machine.Pin{Verb: markup.Plain(move.Title.In(string(w.lang)))}
	if replay.IsOnMessage(move) && p.Object != replay.Next || move.On == subject.AnyRecord {
		pin.Object = p.Object[strings.IndexByte(p.Object, '=')+1:]
	}
	if move.On == subject.AnyRecord && move.From != "" { // its title only says how to drag
		pin.Verb = "→ offset"
	}
	for _, id := range cluster.Brokers(w.worlds[w.shown].moment.World) {
		if id.String() == p.Object {
			name := strings.Fields(w.say("stage.broker", "n", cluster.Number(id)))
			pin.Object = name[len(name)-1]
		}
	}
	return pin
}

func (w writer) report() bare.Game {
	from, length := w.bar()
	r := bare.Game{Second: int((w.now - from) / api.Second), Seconds: int(length / api.Second),
		HasNext: w.next() != nil, Time: i18n.Duration(w.lang, (w.now - w.now%api.Second).MS())}
	past := w.script.Until(w.now)
	if len(past) > 0 && w.now < past.End()+api.Second {
		r.Time += ", " + w.pinOf(past[len(past)-1]).Label()
	}
	switch {
	case len(past) < len(w.script):
		p := w.script[len(past)]
		r.Coming, r.ComingIn = w.lineOf(p), (p.At - w.now).MS()
	case w.show == bothWorlds && w.hasUnseenWorld():
		r.Coming, r.ComingIn = worldLine(1-w.shown), (w.end - w.now).MS()
	}
	return r
}

// lineOf is the command of the button that makes a press.
func (g *scripted) lineOf(p replay.Press) string {
	switch move := g.moveOf(p); {
	case move == nil:
		return p.Object
	case move.On == "" || replay.IsOnMessage(move):
		return "move " + p.Move
	default:
		return "move " + p.Move + " on=" + cmp.Or(p.Object, move.On)
	}
}

func (g *scripted) Style(button *invite.Move, move *lesson.Move) {
	if replay.IsOnMessage(move) { // it stands still, under the picture
		button.Object, button.Name = "", button.Label
		button.Chosen = g.awaits(move.ID)
	}
	if g.hasMoves() {
		coming := g.script[len(g.script.Until(g.now)):]
		button.Urges = len(coming) > 0 && coming[0].At-g.now <= api.Second &&
			g.lineOf(coming[0]) == button.Line
	}
}
