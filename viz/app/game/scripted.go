package game

import (
	"cmp"
	"slices"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// side is one world.
type side struct {
	home   *player.Run
	course *gameplay.Course
	moment gameplay.Moment // at the game's time
}

func (s *side) stop() *lesson.Stop { return &s.home.Stops[0] }

func (s *side) rows(lang i18n.Lang) []subject.Outcome {
	return s.stop().Game.Rows(s.moment.World, s.moment.Timeline, string(lang))
}

func (s *side) harms() []subject.Harm {
	return s.stop().Game.Harms(s.moment.World, s.moment.Timeline)
}

// round is one script, and what has come of it.
type round struct {
	worlds []side
	shown  int // the world on screen
	// compares is set once the reader has seen the other world.
	compares bool
	script   gameplay.Script
	author   author
	// now is the time on display, and end the furthest that the script has been played or planned.
	now, end api.Span
	// current is the index of the dare that heads the picture.
	current int
	// comparison is nil until the script has been replayed in the other world.
	comparison *comparison
	// showEndsAt is the ending of a solution or an attack, or 0.
	showEndsAt api.Span
	// stops has those that have been looked for.
	stops map[pressIn][]gameplay.Stop

	linkedMoves string // the script, as a link has it
}

// author says whose moves a script has.
type author int

const (
	byReader author = iota
	byLesson
	bySender
)

// scripted is a machine with cards.
type scripted struct {
	round
	dares []Dare
	// shelf has the accidents that other moves have replaced, the latest last.
	shelf []round

	head *player.Playhead
	// first is the world in which the reader began.
	first int
	show  show
	// restsAt is the time at which the clock is to wait, or 0.
	restsAt api.Span

	followed   *player.Run
	followedAt int
	view       *View // nil when it is out of date
}

func newScripted(head *player.Playhead, homes []*player.Run) *scripted {
	g := &scripted{head: head, first: slices.Index(homes, head.Run.Home())}
	for _, home := range homes {
		g.worlds = append(g.worlds, side{home: home})
	}
	g.listDares()
	g.clear(g.first)
	g.followed = head.Run.Home()
	g.followedAt = g.followed.Timeline.Len()
	return g
}

// clear begins a round without moves in a world.
func (g *scripted) clear(world int) {
	for i := range g.worlds {
		w := &g.worlds[i]
		w.course = gameplay.NewCourse(w.stop(), w.home.Timeline, player.TickLength)
	}
	g.setScript(nil)
	g.shown = world
	g.compares = g.compares || world != g.first
}

// Worlds plays a machine with each value of the parameter that it compares.
func Worlds(home *player.Run, lib *player.Library) ([]*player.Run, error) {
	if !home.HasCards() || home.Stops[0].Game.Worlds == nil {
		return []*player.Run{home}, nil
	}
	param := home.Stops[0].Game.Worlds
	homes := []*player.Run{home, home}
	other := 0
	if home.ValueOf(param.Name, param.Default) == param.Values[0] {
		other = 1
	}
	settings := player.WithSetting(slices.Clone(home.Settings), param.Name, param.Values[other])
	var err error
	homes[other], err = lib.Play(home.Lesson, home.Variant, settings)
	return homes, err
}

func (g *scripted) worldOf(r *player.Run) int {
	return slices.IndexFunc(g.worlds, func(s side) bool { return s.home == r.Home() })
}

// isOpen reports whether the reader sees the result of a world.
func (g *scripted) isOpen(world int) bool { return g.compares || world == g.shown }

// hasUnseenWorld reports whether there is a world that the reader has yet to open.
func (g *scripted) hasUnseenWorld() bool { return len(g.worlds) > 1 && !g.compares }

// Follow brings the game to the playhead, wherever the clock or a command has moved that. It then
// makes the presses that have become due.
func (g *scripted) Follow() error {
	r, step := g.head.Run, g.head.Told()
	if r == g.followed && step == g.followedAt {
		return nil
	}
	g.followed, g.followedAt = r, step
	g.shown = g.worldOf(r)
	g.compares = g.compares || g.shown != g.first
	if !slices.Equal(g.script, r.Following.Script) {
		g.setScript(r.Following.Script)
	}
	if err := g.advance(r.Clocked(step)); err != nil {
		g.show = noShow
		g.head.Pause()
		return cmp.Or(g.goTo(g.now), err)
	}
	following := g.head.Run.Following
	if following.IsTyped || g.worlds[g.shown].moment.Made > following.Made {
		g.display()
	}
	return g.continueShow()
}

// advance is reach, unless the clock is to wait on its way.
func (g *scripted) advance(to api.Span) error {
	if g.show == showReplay {
		if rests, err := g.restOnPoint(to); rests || err != nil {
			return err
		}
	}
	if at := g.restsAt; g.head.Playing && g.now < at && at <= to {
		g.restsAt, g.head.Playing = 0, false
		return g.goTo(at)
	}
	return g.reach(to)
}

func (g *scripted) setScript(s gameplay.Script) {
	g.script, g.end = s, s.End()
	g.show, g.restsAt = noShow, 0
	g.author, g.comparison = byReader, nil
	g.linkedMoves = ""
	g.showEndsAt, g.stops = 0, map[pressIn][]gameplay.Stop{}
	for _, w := range g.worlds {
		w.course.Follow(s)
	}
}

// reach brings all worlds to a time.
func (g *scripted) reach(at api.Span) error {
	g.view = nil
	for i := range g.worlds {
		moment, err := g.worlds[i].course.At(at)
		if err != nil {
			return err
		}
		g.worlds[i].moment = moment
	}
	g.now, g.end = at, max(g.end, at)
	g.noteWins()
	return nil
}

// display puts the game's moment under the playhead.
func (g *scripted) display() {
	w := &g.worlds[g.shown]
	g.head.ShowGame(w.home, w.moment.Timeline,
		player.Following{Script: g.script, Made: w.moment.Made, First: g.worlds[g.first].home})
	g.followed, g.followedAt = g.head.Run, g.head.Told()
}

func (g *scripted) goTo(at api.Span) error {
	err := g.reach(max(at, 0))
	if err == nil {
		g.display()
	}
	return err
}

// Press makes a move in all worlds, in place of whatever came after this moment. It changes nothing
// if the world on screen refuses. Without motion, it goes on to the move's first stop.
func (g *scripted) Press(target gameplay.Target) error {
	earlier := *g
	before, beat := g.head.Run, g.head.Beat
	if g.now < max(g.script.End(), g.lastHarm()) {
		g.shelve()
	}
	press := gameplay.Press{At: g.now, Move: target.Move.ID, Object: target.Object}
	g.setScript(g.script.With(press))
	err := g.reach(g.now)
	for _, missed := range g.notes(g.shown, gameplay.Missed, g.now) {
		if missed.Press == len(g.script)-1 {
			err = missed.Err
		}
	}
	if err != nil {
		loadErr := g.load(earlier.script, earlier.end)
		*g = earlier
		return cmp.Or(loadErr, g.reach(g.now), err)
	}
	g.display()
	if g.head.Reduced {
		err = g.stopForward()
	}
	g.head.Run.Before, g.head.Run.BeforeBeat = before, beat
	g.head.ForgetEarlierUndos()
	g.head.Playing = !g.head.Reduced
	return err
}

// notes lists those of one kind in a world, up to a time.
func (g *scripted) notes(world int, kind gameplay.NoteKind, until api.Span) (list []gameplay.Note) {
	for _, n := range g.worlds[world].course.Notes() {
		if n.Kind == kind && n.At <= until {
			list = append(list, n)
		}
	}
	return list
}

// noHarm is the time of a harm that has not happened.
const noHarm api.Span = -1

// lastHarmIn is the latest time at which a harm is known to grow in a world, or noHarm.
func (g *scripted) lastHarmIn(world int) api.Span {
	if harms := g.notes(world, gameplay.Damaged, g.end); harms != nil {
		return harms[len(harms)-1].At
	}
	return noHarm
}

// lastHarm is lastHarmIn for all open worlds.
func (g *scripted) lastHarm() api.Span {
	last := noHarm
	for world := range g.worlds {
		if g.isOpen(world) {
			last = max(last, g.lastHarmIn(world))
		}
	}
	return last
}
