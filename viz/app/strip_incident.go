package app

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/i18n"
	"highwater/viz/internal/incident"
	"highwater/viz/internal/timestrip"
)

// incidentStrip shows the user's actions in a sandbox, the damage, and when writes and reads stood.
// It is nil until something has happened, in a close-up, and under two sites, which have their own.
func (s *snapshot) incidentStrip() *timestrip.Strip {
	a := s.account()
	if a.panel.Outcome == nil || s.zoomLevel() != levelCluster || s.showsSites() {
		return nil
	}
	own, beat := s.comparison.Own(&s.playhead)
	history := timestrip.History{Now: own.TimeAfter(own.Complete(beat)), Clock: incident.Clock,
		ActionsName: s.say("strip.actions"), DamageName: s.say("strip.damage")}
	for _, action := range a.Actions {
		if action.At <= history.Now && !incident.PassesTime(action.Command) {
			history.Actions = append(history.Actions,
				s.stripAction(action, own.ShownBrokers() != ""))
		}
	}
	for _, d := range a.damage {
		history.Damage = append(history.Damage,
			timestrip.Action{At: d.At, Text: s.say("damage.mark." + string(d.Kind))})
	}
	history.Flows = []timestrip.Flow{s.writesFlow(&a.outcome), s.readsFlow(&a.outcome)}
	history.Flows = slices.DeleteFunc(history.Flows,
		func(flow timestrip.Flow) bool { return len(flow.Stood) == 0 })
	if s.replaying() && !s.comparison.Hidden {
		history.Damage = nil // the two pictures have it
		both := s.comparison.Replay()
		history.Flows = append(s.bothFlows(s.writesFlow(&both.Own), s.writesFlow(&both.Other)),
			s.bothFlows(s.readsFlow(&both.Own), s.readsFlow(&both.Other))...)
	}
	if len(history.Actions)+len(history.Damage)+len(history.Flows) == 0 {
		return nil
	}
	return timestrip.OfHistory(history)
}

// stripAction words an action at three lengths. If only some brokers of a layout are shown, the
// command has other numbers than the picture, so its broker is not named.
func (s *snapshot) stripAction(action incident.Action, isRenumbered bool) timestrip.Action {
	verb, rest, _ := strings.Cut(action.Command, " ")
	object, _, _ := strings.Cut(rest, " ")
	out := timestrip.Action{At: action.At, Text: plain(action.Sentence),
		Name: s.say("strip.verb." + verb)}
	number, isBroker := strings.CutPrefix(object, "b")
	if _, err := strconv.Atoi(number); err == nil && isBroker && !isRenumbered {
		out.Brief = s.say("noun.broker", "name", number) + ": " + out.Name
	}
	return out
}

func (s *snapshot) writesFlow(o *world.Outcome) timestrip.Flow {
	return timestrip.Flow{Name: s.say("strip.writes"), Stood: o.WritesStood,
		Details: s.stallDetails(&o.Writes)}
}

func (s *snapshot) readsFlow(o *world.Outcome) timestrip.Flow {
	return timestrip.Flow{Name: s.say("strip.reads"), Stood: o.ReadsStood,
		Details: s.stallDetails(&o.Reads)}
}

// stallDetails label a lane with the number that the card has for it.
func (s *snapshot) stallDetails(stall *world.Stall) []string {
	if stall.Length == 0 {
		return nil
	}
	key := "strip.longest-wait"
	if stall.Open {
		key = "strip.open-wait"
	}
	length := i18n.Duration(s.lang, ((stall.Length + api.Second/2) / api.Second * api.Second).MS())
	return []string{s.say(key, "time", length), length}
}

// bothFlows are the lanes of writes or reads in two runs, unless they stood in neither.
func (s *snapshot) bothFlows(own, other timestrip.Flow) []timestrip.Flow {
	if len(own.Stood)+len(other.Stood) == 0 {
		return nil
	}
	own.Name = s.say("strip.own-run", "flow", own.Name)
	other.Name = s.say("strip.other-run", "flow", other.Name)
	return []timestrip.Flow{own, other}
}
