package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
	"highwater/viz/view"
)

// A bare figure waits for its reader at each stop that has moves. One without any waits before its
// buttons, its switch or its arrows first make a difference.

// decisions are the stops at which the figure waits.
func (s *snapshot) decisions() (stops []int) {
	r := s.run()
	if !s.playhead.HasRange() || r.Forked || !s.figure.Waits() {
		return nil
	}
	for _, i := range s.figure.Span(r).Stops {
		if len(s.figure.MovesAt(r, i)) > 0 {
			stops = append(stops, i)
		}
	}
	if i := s.controlDecision(); i >= 0 && stops == nil {
		return []int{i}
	}
	return stops
}

// controlDecision is the stop from which a press of a figure's control plays, or -1.
func (s *snapshot) controlDecision() int {
	r := s.run()
	p, stops := s.figure.Controlled(r.Lesson), s.figure.Span(r).Stops
	if p == nil || len(stops) < 2 || r.FormOf(p, stops[0]) == subject.Handle {
		return -1
	}
	preview := s.previewStop(r.SceneAt(stops[0]).Name)
	if i := slices.IndexFunc(stops, func(i int) bool { return r.Stops[i].ID == preview }); i >= 0 {
		return stops[max(i-1, 0)]
	}
	return s.figure.Parting(s.library, r)
}

// play performs play. A figure that is already playing has left its stop, and does not wait there.
func (s *Session) play(l line.Line) error {
	if id := l.Value("to"); id != "" {
		return s.playInto(id)
	}
	margin := float32(-player.Reached)
	if s.playhead.Playing {
		margin = player.Reached
	}
	s.playhead.Play()
	if l.Value("until") != "" {
		s.waitAtDecision(s.playhead.Beat + margin)
	}
	return nil
}

func (s *Session) playInto(stop string) error {
	i := s.run().FindStop(stop)
	if i < 0 {
		return s.unknownStop(stop)
	}
	s.playhead.PlayInto(s.run().StopBeat(i))
	return nil
}

// waitAtDecision makes a playing figure pause at its first decision after a moment.
func (s *Session) waitAtDecision(after float32) {
	for _, i := range s.decisions() {
		if beat := s.run().StopBeat(i); beat >= after {
			s.playhead.PauseAt(beat)
			return
		}
	}
}

// move performs move: that of a machine, of a scene or of a task.
func (s *Session) move(l line.Line) error {
	id, object := l.Value("name"), l.Value("on")
	if s.machine != nil {
		return s.makeMachineMove(id, object)
	}
	if moves := s.restingMoves(); len(moves) > 0 {
		return s.makeSceneMove(moves, id)
	}
	return s.makeMove(id)
}

// restingMoves are those of the stop at which the picture rests. A lesson's page offers them while
// it is read.
func (s *snapshot) restingMoves() []lesson.Move {
	r, stop := s.run(), s.playhead.RestingStop(true)
	isPage := s.chrome != Plate && !s.figure.IsBare() && s.figure.Layout != "figure"
	restsInStory := stop >= 0 && !r.Forked
	if isPage && restsInStory && !s.experimenting() && s.figure.Waits() {
		return r.Stops[stop].Moves
	}
	return s.figure.MovesAt(r, stop)
}

// makeSceneMove sets a move's value, and plays on to the next decision. What has been dragged is
// already where the next stop has it, except a client: it has yet to start in its new site.
func (s *Session) makeSceneMove(moves []lesson.Move, id string) error {
	var ids []string
	for _, move := range moves {
		ids = append(ids, move.ID)
		if move.ID != id {
			continue
		}
		for _, command := range move.Commands {
			if err := s.perform(command, command); err != nil {
				return err
			}
		}
		if !s.playhead.HasRange() {
			return s.perform("next", "next")
		}
		decided := s.playhead.Beat
		target, _ := actions.ParseObject(move.On, s.run().Timeline.World(s.playhead.Shown()))
		jumps := move.From != "" && target.Kind != view.SelectCluster
		if jumps {
			s.playhead.StopBy(1, s.lang)
			s.playhead.Settle()
		}
		s.playhead.PlayOn()
		if jumps {
			s.playhead.RestToRead()
		}
		s.waitAtDecision(decided + player.Reached)
		return nil
	}
	return player.NotAmong(id, ids)
}

// sceneMoves are those that the picture offers at the stop at which it rests.
func (s *snapshot) sceneMoves(in *view.Input) (list invite.Moves) {
	for _, move := range s.restingMoves() {
		m := s.invitation(in, &move, s.objectIn(in.After, move.On))
		m.Urges, m.Choice = true, cmp.Or(move.Commands...)
		m.ButtonOnly = !s.figure.IsBare()
		list = append(list, m)
	}
	return list
}

// objectIn returns the name by which a picture knows an object of a lesson.
func (s *snapshot) objectIn(w *world.World, name string) string {
	if name == subject.AnyRequest || name == subject.AnyResponse {
		return network.MessageName(cluster.OldestProduce(w, name == subject.AnyResponse))
	}
	if sel, ok := actions.ParseObject(name, w); ok && sel.Kind == view.SelectRecord {
		return actions.TargetNames(s.playhead.World(), &sel)[0]
	}
	return name
}

// invitation is a move as the picture offers it on an object.
func (s *snapshot) invitation(in *view.Input, move *lesson.Move, object string) invite.Move {
	label := plain(move.Title.In(string(s.lang)))
	m := invite.Move{Line: "move " + move.ID, Label: label, Name: label, Object: object,
		From: move.From, Key: move.Key, Power: move.Icon != "", Setting: move.Setting,
		Term: subject.MovePrefix + move.ID, UrgingTerm: subject.NameSuggested}
	if move.Key != "" {
		m.Tint = in.Theme.Key(subject.Colour(move.Key))
	}
	if title := cmp.Or(move.Setting, s.objectTitle(in.After, move.On, object)); title != "" {
		m.Name = title + ": " + label
	}
	return m
}

// objectTitle says in words which object a move is on. Its label alone may not tell.
func (s *snapshot) objectTitle(w *world.World, declared, object string) string {
	if declared == subject.AnyRequest || declared == subject.AnyResponse {
		return s.say("move." + declared)
	}
	if declared == subject.AnyRecord { // there are many in each frame, so they are not looked up
		if offset, err := strconv.Atoi(object[strings.LastIndexByte(object, '/')+1:]); err == nil {
			return s.say("move.offset", "n", offset)
		}
	}
	switch sel, ok := actions.ParseObject(object, w); {
	case !ok || object == "":
		return object
	case sel.Kind == view.SelectRecord:
		return s.say("move.offset", "n", sel.ID)
	case sel.Kind == view.SelectBroker:
		return s.say("stage.broker", "n", cluster.Number(sel.Node))
	case sel.Kind == view.SelectCluster:
		return s.say("sites.name", "site", cluster.Letter(sel.Node.Cluster()))
	}
	return object[strings.IndexByte(object, ':')+1:]
}

// moveControls are the moves of a lesson's page, for the keyboard and for screen readers.
func (s *Session) moveControls() (list []Control) {
	if s.figure.IsBare() {
		return nil
	}
	in := &view.Input{After: s.playhead.World(), Theme: s.display.colours()}
	for _, m := range s.sceneMoves(in) {
		list = append(list, Control{ID: m.Term, Label: m.Name, Short: m.Label, Line: m.Line})
	}
	return list
}
