package app

import (
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/app/workbench"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
)

// flowStage is the stage of a run on the workbench that has the games' picture, and else nil.
func (s *snapshot) flowStage() *workbench.Stage {
	isWhole := !s.figure.Full && s.zoomLevel() == levelCluster
	if !s.onWorkbench() || !isWhole || s.figure.IsBare() {
		return nil
	}
	own, _ := s.comparison.Own(&s.playhead)
	isSecond := s.run() == s.comparison.Beside()
	var stage *workbench.Stage
	if !isSecond || s.replaying() {
		stage = s.bench.stages.Of(own)
	}
	if isSecond && (stage == nil || stage.Layout != nil) { // a change may add a replica
		stage = s.bench.secondStages.Of(s.run())
	}
	if stage.Holds(s.playhead.World()) {
		return stage
	}
	return nil
}

// offersPresses is false on paper, and while two runs are on screen.
func (s *snapshot) offersPresses() bool {
	return s.chrome != Plate && s.compared() == player.NoComparison
}

// flowInput turns a moment on the workbench into a machine's, with the stage's own buttons.
func (s *snapshot) flowInput(in *view.Input, stage *workbench.Stage, r *player.Run, beat float32,
	how shot) {
	now := s.liveInput(in, r, beat, how)
	about := &subject.Subject{All: true}
	if stage.Key != "" {
		about.Keys = []subject.Key{{Name: stage.Key}}
	}
	in.Cue.Subject, in.Cue.Spotlight = about, about
	s.figure.SetParts(&in.Cue, stage.Parts)
	in.Machine = new(machine.Panel)
	if s.offersPresses() {
		in.Moves = stage.Presses(now, s.say, false)
	}
}

// flowScene lays the picture out for the whole cast, with room for all its buttons.
func (s *snapshot) flowScene(stage *workbench.Stage) *view.Scene {
	r := stage.Layout.Run
	start := s.input(r, r.Plan.Beat(stage.Layout.Step), shot{turn: stage.Layout, stage: stage})
	start.Panel, start.View = &view.Panel{}, view.View{Zoom: 1}
	if s.offersPresses() {
		start.Moves = stage.Presses(stage.Layout.World, s.say, true)
	}
	start.Scene = &view.Scene{Stops: []*view.Input{start}}
	return start.Scene
}

// drawsTimeBar is false where no reader's hand can reach it.
func (s *snapshot) drawsTimeBar() bool {
	return s.onWorkbench() && s.chrome != Plate && !s.figure.IsBare()
}
