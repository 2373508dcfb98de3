package app

import (
	"strings"

	"highwater/core/api"
	"highwater/explain/choice"
	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/app/sandbox"
	"highwater/viz/cluster"
	pictures "highwater/viz/screen/mirror"
	"highwater/viz/view"
)

// sitesView is the view command's name for the picture of two sites.
const sitesView = "sites"

// hasSites reports whether the sandbox has two clusters, and so two pictures of them.
func (s *snapshot) hasSites() bool {
	return s.run().Live() && cluster.Clusters(s.playhead.World()) > 1
}

// showsSites reports whether the sandbox is drawn as two sites, and not as a grid.
func (s *snapshot) showsSites() bool {
	return s.hasSites() && !s.closeUp.grid && s.zoomLevel() == levelCluster
}

// otherViewControl switches between those two.
func (s *snapshot) otherViewControl() Control {
	if s.showsSites() {
		return Control{ID: "view-grid", Label: s.say("sites.view-grid"), Line: "view cluster"}
	}
	return Control{ID: "view-sites", Label: s.say("sites.view-sites"), Line: "view " + sitesView}
}

// siteControls are the usual moves under two sites. A drill has its own, and an example that
// tells its own story needs the room.
func (s *snapshot) siteControls() (list []Control) {
	hasRoom := s.drill() == nil && !s.followsExample() && !s.figure.IsBare() && s.steps == nil
	if !s.onSandbox() || !s.showsSites() || !s.offersButtons() || !hasRoom {
		return nil
	}
	own, _ := s.comparison.Own(&s.playhead)
	moves := s.sandbox.stages.Of(own).SiteMoves(s.playhead.World(), s.say)
	if command, hasMirror := s.actionContext().StopMirror(); hasMirror && moves != nil {
		moves = append(moves, sandbox.SiteMove{ID: "stop-mirror",
			Label: s.say("sandbox.stop-mirror"), Command: command})
	}
	for _, move := range moves {
		list = append(list, Control{ID: "site-" + move.ID, Label: move.Label, Short: move.Label,
			Line: "do " + move.Command, Off: move.Command == ""})
	}
	return list
}

// sitesInput completes a frame of the sandbox's two sites. It reads no more than the last steps.
func (s *snapshot) sitesInput(in *view.Input, r *player.Run) {
	const recentTicks = int(api.Second / player.TickLength)
	parts := append(choice.Parts(subject.Sites, choice.Copy), "costs", "state-graph")
	if w := r.World(r.Timeline.Len()); len(w.Members)+len(cluster.ConsumerList(w)) > 0 {
		parts = append(parts, "group-sync")
	}
	if declared := r.AnswerParts(subject.Sites); declared != nil && s.followsExample() {
		parts = declared
	}
	in.Cue = view.Cue{Subject: &subject.Subject{All: true},
		Parts: subject.Parts{ByName: true, Shown: parts, Arrangement: subject.Sites}}
	in.Screen = s.sandboxBar(pictures.Screen{})
	if in.Phase < 1 && r.IsTick(in.Step.N) { // a tick is too short for a flight
		in.After, in.Phase = in.Before, 1
	}
	if !s.playhead.Playing || in.Reduced {
		return
	}
	for n := in.Step.N - 1; n > max(in.Step.N-recentTicks, 0); n-- {
		if strings.HasPrefix(r.Timeline.Step(n).Cause.Line, "restart ") {
			in.Cue.Start = r.State(n - 1).World // its client is still on the way
		}
	}
}
