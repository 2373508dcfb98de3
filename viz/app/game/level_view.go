package game

import (
	"cmp"
	"slices"
	"strconv"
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

// ghostLead is how long before its press the ghost stands at a button.
const ghostLead = 1500 * api.Millisecond

// levelWriter words a level.
type levelWriter struct {
	*level
	game writer
}

func (w levelWriter) say(key string, args ...any) string { return w.game.say(key, args...) }

func (w levelWriter) words(text lesson.Say) string {
	return text.In(string(w.game.lang))
}

// plain is for a text that playing has not renamed.
func (w levelWriter) plain(text lesson.Say) string {
	return markup.Plain(w.home().Played.Rename(w.words(text)))
}

// View is to be read only.
func (l *level) View(texts *i18n.Texts, lang i18n.Lang) *View {
	if l.view != nil && l.view.lang == lang {
		return l.view
	}
	w := levelWriter{level: l,
		game: writer{scripted: l.scripted, texts: texts, lang: lang, scale: l.axis()}}
	board := &machine.Board{Title: w.title(), Bar: w.game.timeBar(l.worlds[0].rows(lang)),
		Level: &machine.Level{Rounds: w.roundTabs(), Promises: w.promises(), Dials: w.dials(),
			Tries: w.tries(), TriesLabel: w.say("level.tries"), Ghost: l.ghostButton(),
			Price: w.price(), Ruling: w.ruling(), IsWon: l.isSettled()}}
	board.Bar.Results = w.resultPins()
	w.addButtons(board.Level)
	w.addHelp(board.Level)
	w.game.addLine(board, w.line())
	v := &View{lang: lang, Line: board.Line, State: stateOf(board), Report: new(w.game.report()),
		Panel: machine.Panel{Board: board}, Share: new(l.linkTo(l.sharedKeys))}
	v.Panel.Saved = machine.Saved{Label: w.rescue().Badge, Records: w.rescue().Records}
	v.IsVictory = l.isVictory() && !l.isProven()
	v.Report.HasNext = l.nextInTalk() != nil
	v.Report.HasStopAhead = v.Report.HasStopAhead && !l.isAtLastStop()
	v.Report.Speech = w.game.speech(board)
	v.Report.HasAccident = slices.ContainsFunc(board.Bar.Results,
		func(pin machine.Pin) bool { return pin.Tone == subject.Bad })
	v.Report.Level = &bare.Level{Scene: w.cause().Scene}
	v.Progress = new(l.linkTo(l.progressKeys))
	l.view = v
	return v
}

// isSettled reports whether the moment on screen wins the round.
func (l *level) isSettled() bool { return l.isVictory() || l.isProven() }

func (w levelWriter) title() string {
	isOpen := func(r record) bool { return !r.isWon }
	switch {
	case w.isSettled() && !slices.ContainsFunc(w.records, isOpen):
		return w.say("level.title-complete")
	case w.isSettled():
		return w.say("level.title-won", "n", w.roundIndex+1)
	case w.state.is(claiming) && !w.hasEnded():
		return w.say("level.title-claim")
	case w.state.is(repeating):
		return w.say("level.title-replay")
	}
	return w.roundName(w.roundIndex)
}

func (w levelWriter) roundName(index int) string {
	return w.say("level.round", "n", index+1,
		"name", w.plain(w.opened.Lesson.Variants[index].Title))
}

func (w levelWriter) roundTabs() (tabs []machine.RoundTab) {
	for i, name := range w.roundNames() {
		tab := machine.RoundTab{IsWon: w.records[i].isWon}
		tab.Press = invite.Move{Line: "machine round=" + name, Label: strconv.Itoa(i + 1),
			Name: w.roundName(i), Setting: "round", Chosen: i == w.roundIndex}
		if tab.IsWon {
			tab.Press.Name = w.say("page.task-done") + " " + tab.Press.Name
		}
		tabs = append(tabs, tab)
	}
	return tabs
}

func (w levelWriter) valueLabel(dial *lesson.Param, value string) string {
	for i := range dial.Values {
		if dial.Values[i] == value {
			return cmp.Or(w.plain(dial.Labels[i]), value)
		}
	}
	return value
}

func (w levelWriter) dials() (dials []invite.Moves) {
	for i, dial := range w.rules().Dials {
		var values invite.Moves
		for _, value := range dial.Values {
			title, label := w.plain(dial.Title), w.valueLabel(dial, value)
			values = append(values, invite.Move{Line: "machine dial=" + dial.Name + ":" + value,
				Label: label, Name: title + ": " + label, Setting: title,
				Chosen: value == w.design[i]})
		}
		dials = append(dials, values)
	}
	return dials
}

func (w levelWriter) addButtons(b *machine.Level) {
	button := w.game.button
	isSettled := w.isSettled()
	switch {
	case w.state.remark == askedToClear:
		b.Main = button("machine clear", "level.clear-confirm")
	case w.restsMidway():
		b.Main = button("machine forward", "embed.go-on")
		b.Main.Urges = true
	case w.show != noShow:
		b.Main = button("machine next", "machine.skip")
	case isSettled && w.nextRound() != "":
		b.Main = button("machine next", "level.next-round")
		b.Main.Urges = true
	case w.state.is(refused):
	case w.isTried():
		b.Main = button("machine attack", "level.attack-again")
	default:
		b.Main = button("machine attack", "level.attack")
		b.Main.Urges = !isSettled && !w.state.is(byHand)
	}
	switch {
	case w.canRepeat() && w.state.is(choosing) && !w.isTried():
		b.Other = button("machine replay", "level.replay")
	case w.unshownPromise() != "":
		b.Other = button("machine attack promise="+w.unshownPromise(), "level.other-promise")
	case w.state.is(byHand) && w.hasMoves():
		b.Other = button("machine by-hand", "level.by-hand-again")
	case !w.state.is(byHand) && !w.state.is(refused):
		b.Other = button("machine by-hand", "level.by-hand")
	}
}

// addHelp adds the buttons that end a round, or the whole game.
func (w levelWriter) addHelp(b *machine.Level) {
	button, isWon := w.game.button, w.record().isWon
	if w.state.remark != askedToClear && w.hasProgress() {
		b.Clear = button("machine clear", "level.clear")
	}
	if !isWon {
		b.GiveUp = button("machine impossible", "level.impossible")
	}
	switch {
	case isWon:
	case w.hasHint():
		b.Help = button("machine hint", "level.hint")
	default:
		b.Help = button("machine solve", "level.answer")
	}
}

// ghostButton is the line of the button at which the ghost stands, or "".
func (l *level) ghostButton() string {
	coming := l.script[len(l.script.Until(l.now)):]
	if l.state.playing == nil || l.hasEnded() || len(coming) == 0 ||
		coming[0].At-l.now > ghostLead {
		return ""
	}
	return l.lineOf(coming[0])
}

// Style shows a button on an object only while the ghost is at it, or the reader attacks.
func (l *level) Style(button *invite.Move, move *lesson.Move) {
	l.scripted.Style(button, move)
	button.Urges = false
	if !l.state.is(byHand) {
		button.Pressed = button.Line == l.ghostButton()
		button.Quiet, button.Hidden = true, !button.Pressed && button.Object != ""
	}
}

// cause explains the harm on screen. The ghost's accident is about one promise.
func (w levelWriter) cause() subject.Cause {
	side := &w.worlds[0]
	for i := range w.rules().Promises {
		breach := w.shownBreach(i)
		if breach == nil || side.harms()[breach.Row].Count == 0 {
			continue
		}
		if w.state.is(byHand) && w.now > w.lastHarmBefore(breach.Row)+aftermath {
			continue
		}
		cause := side.stop().Game.Cause(w.promise(i), side.moment.World, side.moment.Timeline,
			string(w.game.lang))
		if cause.Text != "" {
			return cause
		}
	}
	return subject.Cause{}
}

// lastHarmBefore is when the harm in a row last grew, up to now.
func (l *level) lastHarmBefore(row int) (at api.Span) {
	for _, n := range l.notes(0, gameplay.Damaged, l.now) {
		if n.Row == row {
			at = n.At
		}
	}
	return at
}

// rescue is zero unless the ghost rests on one.
func (w levelWriter) rescue() subject.Rescue {
	if w.state.playing == nil || w.now != w.state.playing.end {
		return subject.Rescue{}
	}
	return w.state.playing.rescue[w.game.lang]
}

func (w levelWriter) line() Account {
	if w.state.remark != noRemark {
		return w.remarkLine()
	}
	switch cause, rescue := w.cause(), w.rescue(); {
	case w.state.is(refused):
		return Account{Text: w.say("level.refused", "reason", markup.Escape(w.state.refusal))}
	case cause.Text != "":
		return Account{Text: cause.Text, because: cause.Because}
	case w.isVictory():
		return Account{Text: cmp.Or(w.words(w.rules().Conclusion), w.say("level.holds")),
			because: strings.TrimSpace(rescue.Text + " " + w.limits())}
	case w.state.is(repeating) && w.hasEnded() && w.breach(w.state.playing.promise) == nil:
		return Account{Text: cmp.Or(rescue.Text, w.say("level.survived")), because: rescue.Because}
	case w.state.is(choosing):
		return Account{Text: w.words(w.rules().Brief)}
	case w.state.is(byHand) && !w.hasMoves():
		return Account{Text: w.say("level.your-turn")}
	}
	return w.game.ownAccount()
}

func (w levelWriter) remarkLine() Account {
	switch w.state.remark {
	case hinted:
		return Account{Text: w.words(w.rules().Hints[w.record().hints-1])}
	case answered:
		return Account{Text: w.say("level.answered")}
	case askedToClear:
		return Account{Text: w.say("level.clear-asked")}
	}
	return Account{Text: w.say("level.not-searched")}
}

// limits says how far a design that holds has been searched.
func (w levelWriter) limits() string {
	attacks := 0
	for _, p := range w.rules().Promises {
		attacks += w.rules().Verdict(w.design, &p).Attacks
	}
	return w.say("level.searched", "attacks", attacks)
}
