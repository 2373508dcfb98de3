package game

import (
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// rescueFrom tells how this world has avoided the harm that another has in a row.
func (s *side) rescueFrom(harmed *side, row int) map[i18n.Lang]subject.Rescue {
	rescue, fact := map[i18n.Lang]subject.Rescue{}, harmed.harms()[row].Fact
	for _, lang := range languages {
		rescue[lang] = s.stop().Game.Rescue(row, fact, harmed.moment.World, s.moment.World,
			s.moment.Timeline, string(lang))
	}
	return rescue
}

func verdictOf(harmed *side, rescue map[i18n.Lang]subject.Rescue) player.Verdict {
	w, tl := harmed.moment.World, harmed.moment.Timeline
	en, ru := rescue[i18n.EN], rescue[i18n.RU]
	marks := &player.SavedMarks{Badge: lesson.Say{RU: ru.Badge, EN: en.Badge}, Records: en.Records}
	return player.Verdict{Saved: en.Row, Harmed: w, Marks: marks,
		NamedHarm: harmed.stop().Game.NamedHarm(w, tl, tl.Len()),
		Line:      lesson.Say{RU: ru.Text, EN: en.Text},
		Because:   lesson.Say{RU: ru.Because, EN: en.Because}}
}

// Verdict is zero unless the world on screen has come off better than an open one beside it.
func (g *scripted) Verdict() player.Verdict {
	if len(g.worlds) < 2 || !g.compares {
		return player.Verdict{}
	}
	shown, other := &g.worlds[g.shown], &g.worlds[1-g.shown]
	result, row := judge(other.harms(), shown.harms())
	if result != helped {
		return player.Verdict{}
	}
	return verdictOf(other, shown.rescueFrom(other, row))
}

// Verdict is zero unless the ghost has failed, or the reader has been right to give up. A won round
// ends on its own reason, which the outcome of this one attack then explains.
func (l *level) Verdict() (v player.Verdict) {
	a := l.state.playing
	if a != nil && a.beaten != nil && l.hasEnded() && l.breach(a.promise) == nil {
		v = verdictOf(a.beaten, a.rescue)
		v.Saved = l.promise(a.promise).Name
	}
	if l.isProven() {
		m, game := l.worlds[0].moment, l.worlds[0].stop().Game
		cause := func(lang i18n.Lang) string {
			return game.Cause(l.promise(a.promise), m.World, m.Timeline, string(lang)).Text
		}
		v.Line = lesson.Say{RU: cause(i18n.RU), EN: cause(i18n.EN)}
	}
	if reason := l.rules().Conclusion; l.isSettled() && reason != (lesson.Say{}) {
		v.Line, v.Because = reason, v.Line
	}
	return v
}
