package app

import (
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/app/sandbox"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
)

// flowStage is the stage of a run in the sandbox that has the games' picture, and else nil.
func (s *snapshot) flowStage() *sandbox.Stage {
	isWhole := !s.figure.Full && s.zoomLevel() == levelCluster
	if !s.onSandbox() || !isWhole || s.figure.IsBare() {
		return nil
	}
	own, _ := s.comparison.Own(&s.playhead)
	isSecond := s.run() == s.comparison.Beside()
	var stage *sandbox.Stage
	if !isSecond || s.replaying() {
		stage = s.sandbox.stages.Of(own)
	}
	if isSecond && (stage == nil || stage.Layout != nil) { // a change may add a replica
		stage = s.sandbox.secondStages.Of(s.run())
	}
	if stage.Holds(s.playhead.World()) {
		return stage
	}
	return nil
}

// offersButtons is false on paper, and while two runs are on screen.
func (s *snapshot) offersButtons() bool {
	return s.chrome != Plate && s.compared() == player.NoComparison
}

// flowInput turns a moment in the sandbox into a machine's, with the stage's own buttons.
func (s *snapshot) flowInput(in *view.Input, stage *sandbox.Stage, r *player.Run, beat float32,
	how shot) {
	now := s.gameInput(in, r, beat, how)
	about := &subject.Subject{All: true}
	if stage.Key != "" {
		about.Keys = []subject.Key{{Name: stage.Key}}
	}
	in.Cue.Subject, in.Cue.Spotlight = about, about
	s.figure.SetParts(&in.Cue, stage.Parts)
	in.Machine = new(machine.Panel)
	if s.offersButtons() {
		in.Moves = stage.Buttons(now, s.say, false)
	}
}

// flowScene lays the picture out for the whole cast, with room for all its buttons.
func (s *snapshot) flowScene(stage *sandbox.Stage) *view.Scene {
	r := stage.Layout.Run
	start := s.input(r, r.Plan.Beat(stage.Layout.Step), shot{turn: stage.Layout, stage: stage})
	start.Panel, start.View = &view.Panel{}, view.View{Zoom: 1}
	if s.offersButtons() {
		start.Moves = stage.Buttons(stage.Layout.World, s.say, true)
	}
	start.Scene = &view.Scene{Stops: []*view.Input{start}}
	return start.Scene
}

// drawsTimeBar is false where no reader's hand can reach it.
func (s *snapshot) drawsTimeBar() bool {
	return s.onSandbox() && s.chrome != Plate && !s.figure.IsBare()
}
