package try

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/sim/quantity"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/cluster"
	"highwater/viz/words/answer"
	"highwater/viz/words/incident"
)

// Line is the command that tries a setting, or a fault at the moment on display.
func Line(text string) string { return "again do=(" + text + ")" }

// changes are those that the scene offers and that would change something, as NAME=VALUE.
func (s *Scene) changes() (list []replay.Change) {
	declared := s.declared().Tries
	if declared == nil {
		return s.OwnOffers()
	}
	for _, text := range declared {
		// CheckTries reports an error to the author.
		if change, err := s.read(text); err == nil && s.script.IsWorthTrying(change) {
			list = append(list, change)
		}
	}
	return list
}

// OwnOffers are the changes that follow from the scene's answer, whatever its author has declared.
func (s *Scene) OwnOffers() []replay.Change {
	findings := s.Answer()
	var named, routine []string
	for _, f := range findings {
		if f.IsRoutine {
			routine = append(routine, f.Config)
		} else {
			named = append(named, f.Config)
		}
	}
	return s.script.Offers(answer.Causes(findings), named, routine)
}

// Check returns an error for the first setting in the scene's try= that cannot be tried. A figure
// that ends before its scene does may lack a setting's client, and then does not offer it.
func (s *Scene) Check() error {
	next := s.lastStop() + 1
	endsEarly := next < len(s.Run.Stops) && s.Run.Stops[next].Scene.Name == s.declared().Name &&
		player.InStory(&s.Run.Stops[next])
	for _, text := range s.declared().Tries {
		change, err := s.read(text)
		if err == nil {
			_, err = s.script.Present(change)
		}
		if err != nil && (!endsEarly || !errors.Is(err, replay.ErrNoOwner)) {
			return s.Refuse("try.declared", "setting", text, "cause", s.Words(s.worded(err)))
		}
	}
	return nil
}

func (s *Scene) read(text string) (replay.Change, error) {
	key, value, _ := strings.Cut(text, "=")
	return replay.Read(s.script.End(), strings.TrimSpace(key), quantity.Bare(value))
}

func textOf(c replay.Change) string { return c.Setting.Key + "=" + c.Value }

// nameOf is a change for a sentence.
func (s *Scene) nameOf(c replay.Change) string {
	return s.settingWords().Setting(c.Setting.Key, c.Value)
}

func (s *Scene) settingWords() incident.Words {
	return incident.Words{Texts: s.Texts, Lang: s.Lang}
}

// Settings are those of the scene's row, each with its present value.
func (s *Scene) Settings() []bare.TrySetting {
	if s.settings != nil {
		return s.settings
	}
	s.settings = []bare.TrySetting{}
	for _, change := range s.changes() {
		key := change.Setting.Key
		at := slices.IndexFunc(s.settings, func(t bare.TrySetting) bool { return t.Name == key })
		if at < 0 {
			at = len(s.settings)
			s.settings = append(s.settings, bare.TrySetting{Name: key, Present: s.present(change)})
		}
		s.settings[at].Values = append(s.settings[at].Values,
			bare.Change{Label: s.settingWords().Value(key, change.Value),
				Line: Line(textOf(change))})
	}
	return s.settings
}

func (s *Scene) present(change replay.Change) string {
	values, _ := s.script.Present(change) // only a change without an error is offered
	for i := range values {
		values[i] = s.settingWords().Value(change.Setting.Key, values[i])
	}
	return cmp.Or(strings.Join(values, ", "), s.say("try.default"))
}

// Faults lists what can happen to those on stage after a step.
func (s *Scene) Faults(step int) (list []bare.Change) {
	if known, isKnown := s.faults[step]; isKnown {
		return known
	}
	w := s.Run.World(step)
	offer := func(key, commands string, args ...any) {
		first, _, _ := strings.Cut(commands, ";")
		if trace.NewPlayer(s.Run.Timeline, step).Do(first, step+1) == nil { // the cluster takes it
			label := s.say("try.fault-"+key, args...)
			list = append(list, bare.Change{Label: label, Line: Line(commands)})
		}
	}
	if cluster.Clusters(w) > 1 {
		s.offerSites(w, offer)
	} else {
		s.offerBrokers(w, offer)
	}
	for _, p := range w.Producers {
		if name := p.Client.Name; s.stage.Clients.Allows(name) && s.awaitsResponse(p, step) {
			offer("response", "drop-response "+name, "name", name)
		}
	}
	for i := range w.Members {
		m := &w.Members[i]
		if m.Running && (s.stage.Clients.Allows(m.Name) || s.stage.Clients.Allows(m.Group)) {
			offer("crash", "crash "+m.Name, "name", m.Name)
		}
	}
	s.faults[step] = list
	return list
}

type offerFunc func(key, commands string, args ...any)

func (s *Scene) offerBrokers(w *world.World, offer offerFunc) {
	brokers := cluster.BrokerList(w, 0)
	for _, b := range brokers {
		name, number := b.ID.String(), cluster.Number(b.ID)
		switch {
		case !s.stage.Brokers.Allows(name):
		case !b.Up:
			offer("start", "start "+name+" async", "n", number)
		case len(brokers) == 1: // without it, nothing at all would happen
			offer("restart", "kill "+name+"; start "+name+" async", "n", number)
		default:
			offer("kill", "kill "+name, "n", number)
		}
	}
}

func (s *Scene) offerSites(w *world.World, offer offerFunc) {
	for site := range cluster.Clusters(w) {
		on, letter := " on="+strconv.Itoa(site+1), cluster.Letter(site)
		isUp := func(b *broker.Broker) bool { return b.Up }
		if slices.ContainsFunc(cluster.BrokerList(w, site), isUp) {
			offer("outage", "outage begin"+on, "letter", letter)
		} else {
			offer("outage-end", "outage end"+on, "letter", letter)
		}
	}
	if len(cluster.CutList(w)) == 0 {
		offer("cut", "network cut 1 2")
	} else {
		offer("heal", "network heal 1 2")
	}
}

// awaitsResponse reports whether a broker has yet to take one of a producer's requests.
func (s *Scene) awaitsResponse(p *world.Producer, step int) bool {
	isItsWrite := func(e event.Event) bool { return e.Kind == event.Appended && e.Peer == p.ID }
	for step++; step <= s.steps.Last && !p.Client.Closed && p.Client.Config.Acks != 0; step++ {
		if slices.ContainsFunc(s.Run.Timeline.Step(step).Events, isItsWrite) {
			return true
		}
	}
	return false
}
