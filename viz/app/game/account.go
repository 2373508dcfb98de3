package game

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/words/damage"
	"highwater/viz/words/incident"
)

const (
	// newsTime is for how long the line tells an event, and missedTime a move that was not made.
	newsTime   = 8 * api.Second
	missedTime = 4 * api.Second
)

// Account is a machine's line, with what explains it.
type Account struct {
	Text    string
	because string
	cause   *world.Notable
	invites bool // nothing has happened, so it is the line with which the machine opens
}

// news tells what has just happened after a step of a machine, in the simulator's own words. It is
// empty if nothing has.
func news(texts *i18n.Texts, lang i18n.Lang, r *player.Run, step int) (a Account) {
	w := r.World(step)
	since := max(w.Now.Add(-newsTime), r.Home().TimeAfter(r.Home().Timeline.Len()))
	for _, d := range slices.Backward(w.Damage()) {
		if d.At > since && d.Kind != "blocked" {
			a.Text, a.because = damage.Announce(texts, lang, w, d)
			return a
		}
	}
	if list := w.Notables().List; len(list) > 0 && list[len(list)-1].At > since {
		a.cause = &list[len(list)-1]
		a.Text, _ = incident.Words{Texts: texts, Lang: lang, World: w}.Notable(a.cause)
	}
	return a
}

// account is the line of the frame on screen.
func (w writer) account() Account {
	if rescue := w.rescue(); rescue.Text != "" {
		return Account{Text: rescue.Text, because: rescue.Because}
	}
	for i := range w.worlds {
		missed := w.notes(i, gameplay.Missed, w.now)
		if n := len(missed); n > 0 && w.isOpen(i) && w.now < missed[n-1].At+missedTime {
			pin := w.pinOf(w.script[missed[n-1].Press])
			return Account{Text: w.say("machine.missed", "world", w.worldName(i),
				"move", markup.Escape(pin.Label()))}
		}
	}
	return w.ownAccount()
}

// ownAccount is about the world on screen alone. The lesson's words come before the simulator's.
func (w writer) ownAccount() (a Account) {
	r, step, stop := w.followed, w.followedAt, w.worlds[w.shown].stop()
	isBusy := func(p *world.Producer) bool { return p.Pending() > 0 }
	for _, p := range w.waiting() {
		if p.Object == gameplay.Next && !slices.ContainsFunc(r.World(step).Producers, isBusy) {
			return Account{Text: w.say("machine.waits", "move", markup.Escape(w.pinOf(p).Verb))}
		}
	}
	var kind string
	a.Text, a.because, kind = stop.Game.Account(r.World(step), r.Timeline, step, string(w.lang))
	notables := r.World(step).Notables().List
	for i := range notables {
		if notables[i].Event.Kind.String() == kind {
			a.cause = &notables[i]
		}
	}
	if a.Text == "" {
		a = news(w.texts, w.lang, r, step)
	}
	if a.Text == "" {
		a.Text, a.invites = stop.Say.In(string(w.lang)), true
	}
	return a
}
