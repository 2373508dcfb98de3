package game

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/viz/internal/player"
	"highwater/viz/internal/replay"
)

// side is one world.
type side struct {
	home   *player.Run
	course *replay.Course
	moment replay.Moment // at the game's time
}

func (s *side) stop() *lesson.Stop { return &s.home.Stops[0] }

// Dare is a task of either world. Once it is won it stays so, whatever is rewound.
type Dare struct {
	*lesson.Task
	Won bool
	// Result is empty if the moves that won it have been taken back since a link was made.
	Result lesson.Say

	world int // the first that has it
}

// scripted is a machine with cards.
type scripted struct {
	dares  []Dare
	head   *player.Playhead
	worlds []side
	// first is the world in which the reader began, and shown the one on screen.
	first, shown int
	// compares is set once the reader has seen the other world.
	compares bool
	script   replay.Script
	// now is the time on display, and end the furthest that the script has been played or planned.
	now, end api.Span
	show     show
	// explains is set while "Why?" is open, and resumes if that has paused the clock.
	explains, resumes bool

	followed    *player.Run
	followedAt  int
	linkedMoves string // the script, as a link has it
	view        *View  // nil when it is out of date
}

func newScripted(head *player.Playhead, homes []*player.Run) *scripted {
	g := &scripted{head: head, first: slices.Index(homes, head.Run.Home())}
	for i, home := range homes {
		stop := &home.Stops[0]
		g.worlds = append(g.worlds,
			side{home: home, course: replay.NewCourse(stop, home.Timeline, player.TickLength)})
		for j := range stop.Tasks {
			if g.dare(stop.Tasks[j].ID) == nil {
				g.dares = append(g.dares, Dare{Task: &stop.Tasks[j], world: i})
			}
		}
	}
	g.shown, g.followed = g.first, head.Run.Home()
	g.followedAt = g.followed.Timeline.Len()
	return g
}

func (g *scripted) Dares() []Dare { return g.dares }

func (g *scripted) Restart() error {
	var homes []*player.Run
	for _, w := range g.worlds {
		homes = append(homes, w.home)
	}
	g.head.Open(homes[g.first])
	*g = *newScripted(g.head, homes)
	return g.reach(0)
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

func (g *scripted) dare(id string) *Dare {
	if i := slices.IndexFunc(g.dares, func(d Dare) bool { return d.ID == id }); i >= 0 {
		return &g.dares[i]
	}
	return nil
}

// isOpen reports whether the reader sees the result of a world.
func (g *scripted) isOpen(world int) bool { return g.compares || world == g.shown }

// hasUnseenWorld reports whether there is a world that the reader has yet to open.
func (g *scripted) hasUnseenWorld() bool { return len(g.worlds) > 1 && !g.compares }

// Follow brings the game to the playhead, wherever the clock or a command has moved that. It then
// makes the presses that have become due.
func (g *scripted) Follow() error {
	r, step := g.head.Run, g.head.Told()
	if g.explains && g.head.Playing {
		g.explains, g.view = false, nil
	}
	if r == g.followed && step == g.followedAt {
		return nil
	}
	g.followed, g.followedAt = r, step
	g.shown = g.worldOf(r)
	g.compares = g.compares || g.shown != g.first
	if !slices.Equal(g.script, r.Following.Script) {
		g.setScript(r.Following.Script)
	}
	if err := g.reach(r.Clocked(step)); err != nil {
		g.head.Pause()
		return cmp.Or(g.goTo(g.now), err)
	}
	if r.Following.IsTyped || g.worlds[g.shown].moment.Made > r.Following.Made {
		g.display()
	}
	return g.continueShow()
}

func (g *scripted) setScript(s replay.Script) {
	g.script, g.end = s, s.End()
	g.show, g.linkedMoves = noShow, ""
	for _, w := range g.worlds {
		w.course.Follow(s)
	}
}

// reach brings all worlds to a time.
func (g *scripted) reach(at api.Span) error {
	g.explains, g.view = false, nil
	for i := range g.worlds {
		moment, err := g.worlds[i].course.At(at)
		if err != nil {
			return err
		}
		g.worlds[i].moment = moment
	}
	g.now, g.end = at, max(g.end, at)
	for i, w := range g.worlds {
		for j := range g.dares {
			dare := &g.dares[j]
			if met := w.course.Met(dare.ID); met != nil && met.At <= at && g.isOpen(i) {
				dare.Won, dare.Result = true, met.Result
			}
		}
	}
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
// if the world on screen refuses.
func (g *scripted) Press(target replay.Target) error {
	script, end := g.script, g.end
	before, beat := g.head.Run, g.head.Beat
	g.setScript(script.With(replay.Press{At: g.now, Move: target.Move.ID, Object: target.Object}))
	err := g.reach(g.now)
	for _, missed := range g.notes(g.shown, replay.Missed, g.now) {
		if missed.Press == len(g.script)-1 {
			err = missed.Err
		}
	}
	if err != nil {
		g.setScript(script)
		g.end = end
		return cmp.Or(g.reach(g.now), err)
	}
	g.display()
	g.head.Run.Before, g.head.Run.BeforeBeat = before, beat
	g.head.ForgetEarlierUndos()
	g.head.Playing = !g.head.Reduced
	return nil
}

// notes lists those of one kind in a world, up to a time.
func (g *scripted) notes(world int, kind replay.NoteKind, until api.Span) (list []replay.Note) {
	for _, n := range g.worlds[world].course.Notes() {
		if n.Kind == kind && n.At <= until {
			list = append(list, n)
		}
	}
	return list
}
