package app

import (
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/game"
	"highwater/viz/app/player"
	"highwater/viz/bare"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
)

// makeMachineMove makes a move, on an object if it has several.
func (s *Session) makeMachineMove(id, object string) error {
	s.comparison.Close(&s.playhead, player.Replayed)
	s.playhead.Settle()
	s.followMachine()
	r, step := s.run(), s.playhead.Told()
	w, stop := r.World(step), &r.Home().Stops[0]
	target, found := gameplay.Press{Move: id, Object: object}.Meant(stop, w, r.Timeline, step)
	switch {
	case !found:
		return s.refuseMove(id, stop)
	case target.Move.Chosen(w, r.Timeline, step):
		return nil
	}
	return s.clockError(s.machine.Press(target))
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
	if s.menu.problem == "" || !s.playhead.Playing || s.machine == nil {
		return
	}
	s.menu.problemSeconds += seconds
	if s.menu.problemSeconds >= readingSeconds {
		s.menu.problem, s.menu.problemSeconds = "", 0
		s.changed()
	}
}

// machineMoves lists the moves of a machine in a state: those on offer, or else all that it has.
func (s *snapshot) machineMoves(in *view.Input, now *player.State, all bool) (list invite.Moves) {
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
			s.machine.Style(&m, move)
			if all || !m.Hidden {
				list = append(list, m)
			}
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
	for _, tp := range cluster.Partitions(w)[:min(len(cluster.Partitions(w)), 1)] {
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
func (s *snapshot) machinePanel(stop *lesson.Stop, w *world.World) *machine.Panel {
	lang, panel := string(s.lang), s.machineView().Panel
	for i := range stop.Counters {
		reading := stop.Counters[i].In(w, lang)
		forms := strings.Split(stop.Counters[i].Title.In(lang), " | ")
		label := forms[min(s.lang.Form(reading.Count), len(forms)-1)]
		panel.Counters = append(panel.Counters,
			machine.Counter{Value: plain(reading.Text), Tone: reading.Tone, Label: plain(label)})
	}
	return panel.On(s.figure.IsBare(), s.menu.problem)
}

func (s *snapshot) machineView() *game.View { return s.machine.View(s.texts, s.lang) }

// machineReport is nil unless the run is a machine.
func (s *Session) machineReport() *bare.Machine {
	if s.machine == nil {
		return nil
	}
	shown := s.machineView()
	report := &bare.Machine{Line: plain(s.caption()), State: shown.State}
	var counters []string
	for _, c := range s.machinePanel(&s.run().Home().Stops[0], s.playhead.World()).Counters {
		counters = append(counters, c.Value+" "+c.Label)
	}
	if counters != nil {
		report.State = strings.TrimSpace(strings.Join(counters, ", ") + ". " + report.State)
	}
	if shown.Report != nil {
		report.Game = new(*shown.Report)
	}
	if shown.Share != nil {
		report.Game.Tour = s.machineLink(*shown.Share).String()
	}
	if shown.Progress != nil {
		report.Game.Level.Progress = s.machineLink(*shown.Progress).String()
	}
	return report
}
