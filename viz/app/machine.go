package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/lesson"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/internal/ui/bare"
	"highwater/viz/cluster"
	"highwater/viz/internal/game"
	"highwater/viz/internal/machine"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/internal/player"
	"highwater/viz/internal/replay"
	"highwater/viz/internal/topology"
	"highwater/viz/view"
)

// A machine is a live scenario whose stop has moves. It runs on the sandbox's clock, its moves give
// the sandbox's commands, and its dares are tasks.

// makeMachineMove gives the commands of a move, on an object if it has several.
func (s *Session) makeMachineMove(id, object string) error {
	s.playhead.Settle()
	s.followGame()
	r, step := s.run(), s.playhead.Told()
	w, stop := r.World(step), &r.Home().Stops[0]
	target, found := replay.Press{Move: id, Object: object}.In(stop, w, r.Timeline, step)
	switch {
	case !found:
		return s.refuseMove(id, stop)
	case target.Move.Chosen(w, r.Timeline, step):
		return nil
	case s.game != nil && !s.replaying():
		return s.clockError(s.game.Press(target))
	}
	commands, err := target.Move.CommandsIn(w, target.Name)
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

func (s *Session) refuseMove(id string, stop *lesson.Stop) error {
	var known []string
	for _, move := range stop.Moves {
		known = append(known, move.ID)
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

// resetMachine starts again, with the values that the reader has set.
func (s *Session) resetMachine() { s.start(s.run().FirstWorld()) }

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
			if r.HasCards() && replay.IsOnMessage(move) { // it stands still, under the picture
				m.Object, m.Name = "", m.Label
				m.Chosen = s.game != nil && !all && s.game.Awaits(move.ID)
			}
			m.Urges = !r.Forked && (i == 0 || move.On == subject.AnyRecord)
			if s.game != nil && s.game.HasMoves() && !all {
				m.Urges = s.game.View(s.texts, s.lang).IsAboutToPress(m.Line)
			}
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
		prefix := w.PartName(tp.Topic, tp.Partition) + "/" + leader.String() + "/"
		for offset := l.LogStart; offset < l.EndOffset; offset++ {
			if offset > l.LogStart {
				offset = max(offset, l.EndOffset-recordsInView)
			}
			number := itoa(int(offset))
			places = append(places, movePlace{argument: number, object: prefix + number})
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
	if s.game != nil {
		board := s.game.View(s.texts, s.lang).Board
		board.Alone, board.Line = s.figure.IsBare(), cmp.Or(s.menu.problem, board.Line)
		panel.Board = &board
		return panel
	}
	if !s.figure.IsBare() { // the lesson's page lists its tasks itself
		return panel
	}
	for i, task := range stop.Tasks {
		dare := machine.Dare{Text: task.Text.In(lang), Done: i < len(goals) && goals[i].Done}
		dare.Next = !dare.Done &&
			!slices.ContainsFunc(panel.Dares, func(d machine.Dare) bool { return d.Next })
		if dare.Say = plain(dare.Text); dare.Done {
			dare.Say = s.say("page.task-done") + " " + dare.Say
		}
		panel.Dares = append(panel.Dares, dare)
	}
	return panel
}

// machineCaption is the one line of a machine. Without cards, it tells the result of a dare while
// that holds, or else why the open dare is not done, or else the news.
func (s *Session) machineCaption() string {
	if s.game != nil {
		return s.game.View(s.texts, s.lang).Board.Line
	}
	r, step := s.run(), s.playhead.Told()
	stop := &r.Home().Stops[0]
	var result, feedback string
	for i, goal := range s.goals() {
		feedback = cmp.Or(feedback, goal.Feedback)
		if goal.Done && s.resultHolds(i) {
			result = goal.Result
		}
	}
	if result == "" && s.solved() {
		result = game.News(s.texts, s.lang, r, step).Text
	}
	return cmp.Or(result, feedback, stop.Say.In(string(s.lang)))
}

// resultHolds reports whether the result of a dare that is done still describes the picture. Only
// that of the final one can outlast the next move.
func (s *Session) resultHolds(dare int) bool {
	r, step := s.run(), s.playhead.Told()
	stop := &r.Home().Stops[0]
	since := stop.Step
	if doneAt, _ := s.progress.StepOf(dare); !r.FollowsLastMove(doneAt) {
		if dare < len(stop.Tasks)-1 || !s.solved() {
			return false
		}
		last, _ := r.LastCommand()
		since = last.At
	}
	return stop.Tasks[dare].Holds(r.World(step), r.Timeline, since, step)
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
	report := &bare.Machine{Line: plain(s.caption())}
	if s.game != nil {
		shown := s.game.View(s.texts, s.lang)
		sentences = append(sentences, shown.State)
		report.Game = new(shown.Report)
		if s.game.HasMoves() {
			report.Game.Tour = s.gameLink(s.game.TourKeys)
		}
	}
	report.State = strings.Join(sentences, " ")
	return report
}
