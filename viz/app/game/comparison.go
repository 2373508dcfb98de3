package game

import (
	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/i18n"
)

const (
	settling, lookEvery = gameplay.Settling, gameplay.LookEvery
	// After a harm, a replay waits this long for a rescue that marks records, before it takes one
	// that does not, and then before it rests without any.
	markedPatience, rescuePatience = 6 * api.Second, 30 * api.Second
)

// verdict is what a replay has shown.
type verdict int

const (
	undecided verdict = iota
	harmless          // neither world has any harm
	helped
	didNotHelp
)

// comparison is a replay of the moves that were made in one world, in the other.
type comparison struct {
	harmed, fixed int
	// result is the card of the harmed world at resultAt. It stays in view until then.
	result   map[i18n.Lang][]subject.Outcome
	resultAt api.Span
	// at is where the replay rests, or while it is undecided, where it looks next.
	// It lies from earliest to deadline.
	at, earliest, deadline api.Span
	verdict                verdict
	// rescue is empty unless it has helped in a way that the lesson tells.
	rescue map[i18n.Lang]subject.Rescue
}

var languages = []i18n.Lang{i18n.EN, i18n.RU}

// compare plays the moves again in the other world, up to the moment that shows the difference.
func (g *scripted) compare() error {
	if len(g.worlds) < 2 || !g.hasMoves() {
		return ErrNothingToShow
	}
	c := &comparison{harmed: g.shown, fixed: 1 - g.shown,
		result: map[i18n.Lang][]subject.Outcome{}}
	g.show, g.compares = showReplay, true
	c.at = g.script.End() + aftermath
	if last := g.lastHarm(); last != noHarm {
		c.at = last + settling
	}
	c.earliest, c.deadline = c.at, c.at+rescuePatience
	c.resultAt = min(c.at, g.end)
	if err := g.reach(c.resultAt); err != nil {
		g.show = noShow
		return err
	}
	for _, lang := range languages {
		c.result[lang] = g.worlds[c.harmed].rows(lang)
	}
	g.comparison, g.shown = c, c.fixed
	return g.begin(showReplay, g.beforeMoves(c.at))
}

// isWorthComparing reports whether the open world beside the one on screen has come off better,
// and no replay has shown how.
func (g *scripted) isWorthComparing() bool {
	if !g.compares || g.comparison != nil || g.show != noShow || !g.hasWonCurrent() {
		return false
	}
	result, _ := judge(g.worlds[g.shown].harms(), g.worlds[1-g.shown].harms())
	return result == helped && g.shown == g.first
}

// judge goes by the gravest row in which two worlds differ, and returns that too.
func judge(harmed, fixed []subject.Harm) (verdict, int) {
	result := harmless
	for row := range min(len(harmed), len(fixed)) {
		switch before, after := harmed[row].Count, fixed[row].Count; {
		case after < before:
			return helped, row
		case after > before:
			return didNotHelp, row
		case after > 0:
			result = didNotHelp
		}
	}
	return result, 0
}

// restOnPoint plays a replay up to a time, and reports whether it has come to rest on the way.
func (g *scripted) restOnPoint(until api.Span) (rests bool, err error) {
	for c := g.comparison; c.at <= until; c.at += lookEvery {
		if err := g.reach(c.at); err != nil {
			return false, err
		}
		if g.decide(c) {
			g.show, g.head.Playing = noShow, false
			g.shown = c.fixed
			g.display()
			return true, nil
		}
	}
	return false, nil
}

// decide gives a comparison its verdict, if the present moment shows one.
func (g *scripted) decide(c *comparison) bool {
	harmed, fixed := &g.worlds[c.harmed], &g.worlds[c.fixed]
	result, row := judge(harmed.harms(), fixed.harms())
	quiet := g.now - g.lastHarm()
	isClear := quiet >= settling
	rescues := map[i18n.Lang]subject.Rescue{}
	if result == helped {
		rescues = fixed.rescueFrom(harmed, row)
		rescue := rescues[languages[0]]
		isClear = isClear && rescue.Records != nil || quiet >= markedPatience && !rescue.IsAwaited
	}
	if !isClear && g.now < c.deadline {
		return false
	}
	c.verdict, c.rescue = result, rescues
	return true
}

// isOnPoint reports whether the picture is the one on which a replay rests.
func (g *scripted) isOnPoint() bool {
	c := g.comparison
	return c != nil && c.verdict != undecided && g.now == c.at && g.shown == c.fixed
}
