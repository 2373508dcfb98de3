package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/lesson"
	"highwater/core/network"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/internal/ui/bare"
	"highwater/viz/cluster"
	"highwater/viz/internal/machine"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/internal/player"
	"highwater/viz/internal/topology"
	"highwater/viz/view"
)

// A machine is a live scenario whose stop has moves. It runs on the sandbox's clock, its moves give
// the sandbox's commands, and its dares are tasks.

// makeMachineMove gives the commands of a move, on an object if it has several.
func (s *Session) makeMachineMove(id, object string) error {
	s.playhead.Settle()
	r, step := s.run(), s.playhead.Told()
	w, known := r.World(step), []string{}
	for _, move := range r.Home().Stops[0].Moves {
		known = append(known, move.ID)
		on, exists := actedOn(w, &move, object)
		if move.ID != id || !exists || !move.Offered(w, r.Timeline, step) {
			continue
		}
		if move.Chosen(w, r.Timeline, step) {
			return nil
		}
		commands, err := move.CommandsIn(w, on)
		if err != nil {
			return err
		}
		if !setsParameter(commands[0]) {
			err = s.performAll(commands)
			s.playhead.ForgetEarlierUndos()
			return err
		}
		if err = s.perform(commands[0], commands[0]); err == nil {
			s.resetMachine()
		}
		return err
	}
	if slices.Contains(known, id) {
		return s.refuse("error.move-not-now")
	}
	return player.NotAmong(id, slices.Compact(known))
}

// expireRefusal gives a running machine its line back, once a refusal has had time to be read.
func (s *Session) expireRefusal(seconds float32) {
	const readingSeconds = 5
	if s.menu.problem == "" || !s.playhead.Playing || !s.run().IsMachine() {
		return
	}
	if s.menu.problemSeconds += seconds; s.menu.problemSeconds >= readingSeconds {
		s.menu.problem, s.menu.problemSeconds = "", 0
		s.changed()
	}
}

// actedOn returns what stands for @ in a move, given the object that the reader has named.
func actedOn(w *world.World, move *lesson.Move, named string) (object string, exists bool) {
	switch move.On {
	case subject.AnyRequest, subject.AnyResponse:
		id := cluster.OldestProduce(w, move.On == subject.AnyResponse)
		return network.MessageName(id), id != 0
	case subject.AnyRecord:
		return named, named != "" && strings.Trim(named, "0123456789") == ""
	}
	return move.On, named == "" || named == move.On
}

// resetMachine starts again, with the values that the reader has set.
func (s *Session) resetMachine() { s.playhead.Open(s.run().Home()) }

// machineMoves lists the moves of a machine in a state: those on offer, or else all that it has.
func (s *Session) machineMoves(in *view.Input, now *player.State, all bool) (list invite.Moves) {
	r, w := now.Run, now.World
	for i := range r.Home().Stops[0].Moves {
		move := &r.Home().Stops[0].Moves[i]
		if !all && !move.Offered(w, r.Timeline, now.Step) {
			continue
		}
		for _, place := range movePlaces(w, move) {
			m := s.invitation(in, move, place.object)
			if place.argument != "" {
				m.Line += " on=" + place.argument
			}
			m.Chosen = move.Chosen(w, r.Timeline, now.Step)
			m.Urges = !r.Forked && (i == 0 || move.On == subject.AnyRecord)
			list = append(list, m)
		}
	}
	return list
}

// movePlace is an object on which a move is offered, and its on= in the move's command.
type movePlace struct{ object, argument string }

func movePlaces(w *world.World, move *lesson.Move) (places []movePlace) {
	const recordsInView = 16
	switch move.On {
	case "", subject.AnyRequest, subject.AnyResponse:
		return []movePlace{{object: move.On}}
	case subject.AnyRecord:
	default:
		return []movePlace{{object: move.On, argument: move.On}}
	}
	for _, tp := range topology.Partitions(w)[:min(len(topology.Partitions(w)), 1)] {
		leader := cluster.LeaderOf(w, tp.Topic, tp.Partition)
		l := cluster.Log(w, leader, tp.Topic, tp.Partition)
		if l == nil {
			continue
		}
		for offset := max(l.EndOffset-recordsInView, l.LogStart); offset < l.EndOffset; offset++ {
			number := itoa(int(offset))
			places = append(places, movePlace{argument: number,
				object: w.PartName(tp.Topic, tp.Partition) + "/" + leader.String() + "/" + number})
		}
	}
	return places
}

// machinePanel is what stands under a machine's picture in a world.
func (s *Session) machinePanel(stop *lesson.Stop, w *world.World, goals []Goal) *machine.Panel {
	lang, panel := string(s.lang), &machine.Panel{}
	for i := range stop.Counters {
		reading := stop.Counters[i].In(w, lang)
		forms := strings.Split(stop.Counters[i].Title.In(lang), " | ")
		label := forms[min(s.lang.Form(reading.Count), len(forms)-1)]
		panel.Counters = append(panel.Counters,
			machine.Counter{Value: plain(reading.Text), Tone: reading.Tone, Label: plain(label)})
	}
	if !s.figure.IsBare() { // the lesson's page lists its tasks itself
		return panel
	}
	for i, task := range stop.Tasks {
		dare := machine.Dare{Text: task.Text.In(lang), Done: i < len(goals) && goals[i].Done}
		dare.Next = !dare.Done && (i == 0 || panel.Dares[i-1].Done)
		if dare.Say = plain(dare.Text); dare.Done {
			dare.Say = s.say("page.task-done") + " " + dare.Say
		}
		panel.Dares = append(panel.Dares, dare)
	}
	return panel
}

// machineCaption is the one line of a machine. It tells the result of a dare until the next move,
// and otherwise why the open dare is not done, or else what the machine is.
func (s *Session) machineCaption() string {
	r, goals := s.run(), s.goals()
	var result, feedback string
	var doneAt int
	for i, goal := range goals {
		if feedback = cmp.Or(feedback, goal.Feedback); goal.Done {
			result, doneAt = goal.Result, s.progress.DoneAt[i]
		}
	}
	if result != "" && r.FollowsLastMove(doneAt) {
		return result
	}
	if s.solved() {
		feedback = result
	}
	return cmp.Or(feedback, r.Home().Stops[0].Say.In(string(s.lang)))
}

// machineReport is nil unless the run is a machine.
func (s *Session) machineReport() *bare.Machine {
	if !s.run().IsMachine() {
		return nil
	}
	panel := s.machinePanel(&s.run().Home().Stops[0], s.playhead.World(), s.goals())
	var counters, sentences []string
	for _, c := range panel.Counters {
		counters = append(counters, c.Value+" "+c.Label)
	}
	if counters != nil {
		sentences = []string{strings.Join(counters, ", ") + "."}
	}
	for _, dare := range panel.Dares {
		sentences = append(sentences, dare.Say)
	}
	return &bare.Machine{Line: plain(s.caption()), State: strings.Join(sentences, " ")}
}
