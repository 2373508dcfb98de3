package game

import (
	"cmp"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/bare"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
)

// writer words a game.
type writer struct {
	*scripted
	texts *i18n.Texts
	lang  i18n.Lang
	scale machine.Axis
}

func (w writer) say(key string, args ...any) string { return w.texts.Say(w.lang, key, args...) }

// View is to be read only.
func (g *scripted) View(texts *i18n.Texts, lang i18n.Lang) *View {
	if g.view != nil && g.view.lang == lang {
		return g.view
	}
	w := writer{scripted: g, texts: texts, lang: lang, scale: g.axis()}
	board := &machine.Board{Title: w.title(), Action: w.action(), Cards: w.cards()}
	board.Bar = w.timeBar(board.Cards[g.shown].Rows)
	if len(g.shelf) > 0 && g.show == noShow {
		board.Restore = w.button("machine restore", "machine.restore")
	}
	w.addDares(board)
	w.addLine(board, w.account())
	v := &View{lang: lang, Line: board.Line, State: stateOf(board), Report: new(w.report()),
		Panel: machine.Panel{Board: board}}
	v.Panel.Saved = machine.Saved{Label: w.rescue().Badge, Records: w.rescue().Records}
	v.Report.Speech = w.speech(board)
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
		dare.Next = i == w.current
		b.Dares = append(b.Dares, dare)
	}
}

// title says what is playing, or how a replay has ended. It is empty while the reader plays.
func (w writer) title() string {
	var key string
	switch c := w.comparison; {
	case w.isOnPoint() && c.verdict == didNotHelp:
		key = "machine.title-no-help"
	case w.isOnPoint() && w.lastHarm() == noHarm:
		key = "machine.title-no-harm"
	case c != nil && w.now <= c.at && w.author == byReader:
		key = "machine.title-yours"
	case c != nil && w.now <= c.at:
		key = "machine.title-same"
	case w.author == bySender && c == nil && w.now <= w.script.End()+aftermath:
		key = "machine.title-shared"
	default:
		return ""
	}
	return w.say(key, "world", w.worldName(w.shown))
}

// action is the button beside the title.
func (w writer) action() (button invite.Move) {
	switch {
	case w.show != noShow:
		return w.button("machine next", "machine.skip")
	case w.restsMidway():
		button = w.button("machine forward", "embed.go-on")
	case w.solvable() != nil:
		return w.button("machine solve", "machine.solve")
	case w.isWorthComparing():
		button = w.button("machine replay", "machine.compare")
	case w.comingDare() >= 0:
		button = w.button("machine dare", "machine.next-dare")
	}
	button.Urges = true
	return button
}

// rescue is zero unless a replay rests on one.
func (w writer) rescue() subject.Rescue {
	if !w.isOnPoint() {
		return subject.Rescue{}
	}
	return w.comparison.rescue[w.lang]
}

func (w writer) addLine(b *machine.Board, account Account) {
	b.Line = account.Text
	b.LineInvites = account.invites || len(w.script) == 0 || w.now < w.script[0].At
	b.Because = account.because
	hasWonByMoves := w.hasWonCurrent() && len(w.script.Until(w.now)) > 0
	if account.because != "" || account.cause != nil || hasWonByMoves {
		b.Why = w.button("machine why", "machine.why")
	}
}

func stateOf(b *machine.Board) string {
	var sentences []string
	if b.Title != "" {
		sentences = append(sentences, markup.Plain(b.Title)+".")
	}
	for _, card := range b.Cards {
		if !card.Closed {
			sentences = append(sentences, card.Press.Name+".")
		}
	}
	if b.Level != nil {
		sentences = append(sentences, b.Level.Sentences()...)
	}
	for _, dare := range b.Dares {
		if dare.Done || dare.Next {
			sentences = append(sentences, dare.Say)
		}
	}
	return strings.Join(sentences, " ")
}

func (w writer) report() bare.Game {
	r := bare.Game{Second: int(w.scale.Place(w.now) / api.Second),
		Seconds: int(w.scale.Length / api.Second),
		HasNext: w.next() != nil, Time: i18n.Duration(w.lang, (w.now - w.now%api.Second).MS())}
	r.HasAccident = len(w.notes(w.shown, gameplay.Damaged, w.now)) > 0
	r.HasStopBehind, r.HasStopAhead = w.hasMoves() && w.now > 0, w.hasMoves()
	r.IsUnderWay = w.isUnderWay()
	past := w.script.Until(w.now)
	if len(past) > 0 && w.now < past.End()+api.Second {
		r.Time += ", " + w.pinOf(past[len(past)-1]).Label()
	}
	switch {
	case len(past) < len(w.script):
		p := w.script[len(past)]
		r.Coming, r.ComingIn = w.lineOf(p), (p.At - w.now).MS()
	case w.show == showTour && w.hasUnseenWorld():
		r.Coming, r.ComingIn = worldLine(1-w.shown), (w.showEnd() - w.now).MS()
	}
	return r
}

// lineOf is the command of the button that makes a press.
func (g *scripted) lineOf(p gameplay.Press) string {
	switch move := g.moveOf(p); {
	case move == nil:
		return p.Object
	case move.On == "" || gameplay.IsOnMessage(move):
		return "move " + p.Move
	default:
		return "move " + p.Move + " on=" + cmp.Or(p.Object, move.On)
	}
}

func (g *scripted) Style(button *invite.Move, move *lesson.Move) {
	if gameplay.IsOnMessage(move) { // it stands still, under the picture
		button.Object, button.Name = "", button.Label
		button.Chosen = g.awaits(move.ID)
	}
	coming := g.script[len(g.script.Until(g.now)):]
	button.Urges = button.Urges && !g.hasMoves() && g.current == 0
	button.Quiet = g.show != noShow || g.isOnPoint()
	button.Pressed = len(coming) > 0 && coming[0].At-g.now <= leadIn && !g.isOnPoint() &&
		g.lineOf(coming[0]) == button.Line
}
