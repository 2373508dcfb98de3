package try

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/sim/quantity"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/viz/app/player"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/cluster"
)

// Line is the command that tries a setting, or a fault at the moment on display.
func Line(text string) string { return "again do=(" + text + ")" }

// changes are those that the scene offers and that would change something, as NAME=VALUE.
func (s *Scene) changes() (list []replay.Change) {
	declared := s.declared().Tries
	if declared == nil {
		declared = replay.Believed(s.script.End())
	}
	for _, text := range declared {
		change, err := s.read(text)
		if err != nil {
			continue // CheckTries reports it to the author
		}
		present, err := s.script.Present(change)
		if err == nil && !slices.Equal(present, []string{change.Value}) {
			list = append(list, change)
		}
	}
	return list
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
	if said := s.inWords(c.Setting.Key, c.Value); said != c.Value {
		return code(c.Setting.Key) + " = " + said
	}
	return code(textOf(c))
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
			bare.Change{Label: s.inWords(key, change.Value), Line: Line(textOf(change))})
	}
	return s.settings
}

func (s *Scene) present(change replay.Change) string {
	values, _ := s.script.Present(change) // only a change without an error is offered
	for i := range values {
		values[i] = s.inWords(change.Setting.Key, values[i])
	}
	return cmp.Or(strings.Join(values, ", "), s.say("try.default"))
}

// inWords says a time or a size as a person does.
func (s *Scene) inWords(key, value string) string {
	const unlimitedFrom = 1 << 62
	unit := quantity.OfConfig(key)
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case n == math.MaxInt32 && key == "retries":
		return s.say("try.unlimited")
	case err != nil || unit != quantity.Milliseconds && unit != quantity.Bytes:
		return value
	case n < 0 || n >= unlimitedFrom:
		return s.say("try.unlimited")
	}
	return unit.Words(amount.Lang(s.Lang), n)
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
