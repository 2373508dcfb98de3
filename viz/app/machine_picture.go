package app

import (
	"cmp"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
	pictures "highwater/viz/screen/mirror"
	"highwater/viz/stage/layers"
	"highwater/viz/view"
)

// showsMachine reports whether the picture is a machine's own, and not one of the sandbox's.
func (s *snapshot) showsMachine() bool {
	isPlainMachine := s.machine != nil && !s.figure.Full && !s.closeUp.grid
	return isPlainMachine && s.zoomLevel() == levelCluster && s.compared() == player.NoComparison
}

// liveInput turns a moment into that of a running picture: the world after the last complete step,
// at rest, with the messages where they are now.
func (s *snapshot) liveInput(in *view.Input, r *player.Run, beat float32, how shot) layers.Flow {
	told, home := r.Complete(beat), r.Home()
	live := &layers.Live{Now: in.Clock(), ReadAt: func(poll api.Time) api.Time {
		step := r.Timeline.StepAt(poll)
		if r.IsTick(step) && !in.Reduced && s.playhead.Playing {
			return r.Timeline.Step(step).At
		}
		return 0
	}}
	live.KeepsHarm = !r.IsMachine()
	live.Worlds = []*world.World{in.After, r.World(told)}
	for n := told; n > told-layers.LossTicks && r.IsTick(n); n-- {
		live.Recent = append(live.Recent, r.Timeline.Step(n))
	}
	shown := r.State(cmp.Or(how.earlierStep, told))
	if how.turn != nil {
		shown, live.Worlds[1], live.Recent = how.turn, how.turn.World, nil
	}
	in.Before, in.After, in.Phase = shown.World, shown.World, 1
	in.Step = r.Timeline.Step(max(shown.Step, 1))
	in.Cue = s.figure.Cue(home, home.StopBeat(0))
	in.Cue.Start, in.Cue.End, in.Cue.To, in.Cue.Actions = shown.World, shown.World, shown.Step, nil
	in.Overview = home.Overview()
	in.Overview.SharedColours = true
	return layers.Flow{Before: shown.Summary(), After: shown.Summary(), Live: live}
}

// gameInput is liveInput with the picture of a game. It returns the world that a press would act
// on.
func (s *snapshot) gameInput(in *view.Input, r *player.Run, beat float32, how shot) *world.World {
	picture := s.liveInput(in, r, beat, how)
	in.Screen = picture
	if cluster.Clusters(in.After) > 1 {
		in.Screen, in.Cue.Start = pictures.Screen{}, nil
	}
	return picture.Live.Worlds[1]
}

// machineInput is gameInput with a machine's panel and moves.
func (s *snapshot) machineInput(in *view.Input, r *player.Run, beat float32, how shot) {
	now, home := s.gameInput(in, r, beat, how), r.Home()
	var goals []Goal
	if r == s.run() {
		goals = s.goals()
	}
	in.Machine = s.machinePanel(&home.Stops[0], now)
	s.offer(in, s.machineMoves(in, r.State(r.Complete(beat)), false))
	if s.figure.IsBare() && len(home.Stops[0].Tasks) > 0 && (goals == nil || !goals[0].Done) {
		urgeGrips(in.Moves, home.Stops[0].Moves)
	}
	if board := in.Machine.Board; board != nil {
		in.Moves = board.Around(in.Moves)
	}
}

// urgeGrips keeps the label of what is dragged to a record. Without it, nothing names that move.
func urgeGrips(offered invite.Moves, declared []lesson.Move) {
	for _, move := range declared {
		for i := range offered {
			if move.On == subject.AnyRecord && move.From != "" && offered[i].From == move.From {
				offered[i].Urges = true
			}
		}
	}
}

// offer gives a machine's picture its moves.
func (s *snapshot) offer(in *view.Input, moves invite.Moves) {
	in.Moves = moves
	in.Machine.Moves = moves.Where(func(m *invite.Move) bool { return m.Object == "" })
}

// machineScene lays a machine out for its start, with room for all its moves.
func (s *snapshot) machineScene(home *player.Run) *view.Scene {
	start := s.input(home, home.StopBeat(0), shot{})
	start.Panel, start.View = &view.Panel{}, view.View{Zoom: 1}
	s.offer(start, s.machineMoves(start, home.State(home.Steps[0]), true))
	urgeGrips(start.Moves, home.Stops[0].Moves) // their labels need room, however the game stands
	start.Scene = &view.Scene{Stops: []*view.Input{start}}
	return start.Scene
}
