package app

import (
	"slices"

	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/sandbox"
	"highwater/viz/draw"
	"highwater/viz/stage/layers"
	"highwater/viz/view"
	"highwater/viz/words/turns"
)

// scenesMax is how many scenes a session keeps the layouts of. Each selection counts as one more.
const scenesMax = 64

// sceneKey is all that the stops of a scene are drawn from, besides the viewport and the theme.
type sceneKey struct {
	run      *player.Run
	steps    int
	scene    string
	lang     i18n.Lang
	chrome   Chrome
	selected view.Selection
	figure   player.Framing
	turns    turns.Range
	stage    *sandbox.Stage
	// The modes that add to the stage, or take from it.
	deferred, experimenting, stepping bool
	compared                          player.ComparisonKind
}

// addScene gives a moment of the run on screen the stops that it shares its layout with. Without
// one, as for two runs or a close-up, a picture is laid out for its own stop.
func (s *snapshot) addScene(in *view.Input) {
	r, f := s.run(), s.figure
	_, isFlow := in.Screen.(layers.Flow) // a machine's sites are laid out for each moment
	isMachineFlow := in.Machine != nil && isFlow
	lacksScene := r.Live() && !isMachineFlow || len(r.Stops) == 0 || in.Cue.End == nil
	if lacksScene || in.Beside != nil || r.OnClusterScreen() && s.zoomLevel() != levelCluster {
		return
	}
	r = f.Anchor(s.library, r)
	key := sceneKey{run: r, steps: r.Timeline.Len(), scene: in.Cue.Scene.Name, lang: s.lang,
		selected: in.Select, deferred: s.sliderDeferred, experimenting: s.reader.experiment,
		compared: s.compared(), figure: f.Framing(), chrome: s.chrome}
	key.stage = s.flowStage()
	if key.stage != nil {
		key.run, key.steps = nil, 0 // it stays while the clock runs
	}
	if s.showsSteps() {
		key.stepping, key.turns = true, s.steps.Range()
	}
	known := &s.layouts.scenes
	in.Scene = (*known)[key]
	if in.Scene != nil {
		return
	}
	if *known == nil || len(*known) >= scenesMax {
		*known = map[sceneKey]*view.Scene{}
	}
	if key.stage != nil {
		in.Scene = s.flowScene(key.stage)
	} else if in.Machine != nil {
		in.Scene = s.machineScene(r)
	} else {
		// A close-up may be waiting for its log, which exists at the stops.
		whole := *s
		whole.closeUp = closeUp{}
		in.Scene = whole.sceneNamed(r, key.scene)
	}
	for i := 0; key.stepping && i < len(in.Scene.Stops); i++ {
		s.fitForSteps(in.Scene.Stops[i])
	}
	(*known)[key] = in.Scene
}

func (s *snapshot) sceneNamed(r *player.Run, name string) *view.Scene {
	scene := &view.Scene{}
	runs := []*player.Run{r.Home()}
	if r.IsTry {
		runs = []*player.Run{r}
	} else if !s.sliderDeferred {
		runs = s.figure.RunsOf(s.library, r.Home(), s.figure.Controls(r.Home(), name)...)
	}
	for i, run := range runs {
		for _, stop := range s.figure.ShownStops(run, name) {
			if i > 0 && run.SharesStop(runs[i-1], stop) {
				continue
			}
			scene.Stops = append(scene.Stops, s.stopInput(run, run.StopBeat(stop)))
			scene.Asks = scene.Asks || run.Stops[stop].Ask != nil || run.Stops[stop].Sandbox
		}
	}
	if s.figure.IsBare() && !r.IsTry { // its height cannot change
		scene.Stops = append(scene.Stops, s.afterFirstMoves(r.Home(), name)...)
	}
	hasEnd := r.SceneAt(len(r.Stops)).Name == name && slices.Max(r.Steps) < r.Timeline.Len() &&
		(!s.figure.IsBare() || r.StopAhead(s.figure.Span(r).Last) == len(r.Stops))
	isWrittenBranch := s.showsSteps() && s.steps.Range().Written != nil
	if hasEnd || isWrittenBranch || len(scene.Stops) == 0 {
		scene.Stops = append(scene.Stops, s.stopInput(r, r.Plan.Total))
	}
	for _, stop := range scene.Stops {
		stop.Scene = scene
	}
	return scene
}

// afterFirstMoves are the moments that one press leads to in a scene's task.
func (s *snapshot) afterFirstMoves(r *player.Run, scene string) (moments []*view.Input) {
	for _, i := range s.figure.ShownStops(r, scene) {
		if !hasMoves(&r.Stops[i]) {
			continue
		}
		for _, move := range r.Stops[i].Tasks[0].Moves {
			p := trace.NewPlayer(r.Timeline, r.Steps[i])
			if giveAll(p, move.Commands) != nil {
				continue // it is reported when it is pressed
			}
			moved := s.at(r, s.playhead.Beat)
			moved.playhead.Fork(p.Timeline(), r.Steps[i], move.Commands[0])
			moments = append(moments, moved.stopInput(moved.run(), moved.run().Plan.Total))
		}
	}
	return moments
}

// stopInput is a moment at rest with all that takes room on the stage, and nothing held back.
func (s *snapshot) stopInput(r *player.Run, beat float32) *view.Input {
	stop := s.restingAt(r, beat)
	in := stop.input(r, beat, shot{})
	in.Cue.Question, in.View, in.Select = false, view.View{Zoom: 1}, s.selection()
	in.Strip = stop.strip(in)
	in.Callouts, in.Moves = stop.notes().Note(r.StopAt(beat)), stop.sceneMoves(in)
	in.Panel = new(view.Panel)
	if stop.inTask() && s.chrome != Plate {
		in.Panel.InTask, in.Panel.TaskActions = true, stop.taskActions()
	}
	return in
}

// DroppedParts names what the current scene asks for, and a viewport has no room for.
func (s *Session) DroppedParts(w, h float32) []string {
	dropped := s.build(new(draw.Frame), shot{size: draw.P(w, h)}).Dropped
	return slices.Compact(slices.Sorted(slices.Values(dropped)))
}
