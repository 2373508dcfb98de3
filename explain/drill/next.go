package drill

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/forecast"
	"highwater/sim/world"
)

// levelWithin is the age up to which an uncopied record is only on its way.
const levelWithin = 2 * api.Second

// Advice is the button to press next, with its reason and its price.
type Advice struct {
	Button
	Reason forecast.Text
}

// situation is what the next step depends on.
type situation struct {
	Workload
	now                *world.World
	names              cast
	buttons            []Button
	producer, consumer site
}

// Next returns the step that leads on through a failover and back home. There is none once both
// clients are home and B is a standby again.
func (w Workload) Next(now *world.World) *Advice {
	names, ok := castOf(now)
	if !ok || now.IsDark(int(siteB)) { // no button brings B back
		return nil
	}
	s := situation{Workload: w, now: now, names: names, buttons: w.Buttons(now),
		producer: site(now.Producer(names.producer).Cluster),
		consumer: site(now.Member(names.consumer).Cluster)}
	bothIn := func(at site) bool { return s.producer == at && s.consumer == at }
	switch {
	case slices.ContainsFunc(now.Mirroring(), func(m world.Mirroring) bool { return m.Loops }):
		return s.press(standardCast.copiers[s.producer.other()], "loop")
	case now.IsDark(int(siteA)) && bothIn(siteB):
		return s.press("site", "restore")
	case now.IsDark(int(siteA)):
		return s.failOver()
	case s.producer != s.consumer && !s.isComingHome():
		return s.failOver()
	case now.Net.IsCut(api.Controller(0), api.Controller(1)):
		return s.press("link", "heal")
	case bothIn(siteB):
		return s.prepareReturn()
	case bothIn(siteA):
		return s.atHome()
	}
	return s.comeHome()
}

// IsOver reports whether the producer has written in B, and both clients are in A with no step
// left.
func IsOver(w Workload, now *world.World) bool {
	_, hasCast := castOf(now)
	return hasCast && !now.IsDark(int(siteB)) && w.Next(now) == nil
}

// press advises a button. The reason's text is drill.next.REASON.
func (s situation) press(id, reason string) *Advice {
	return &Advice{Button: s.button(id), Reason: forecast.Say("drill.next."+reason,
		"producer", s.names.producer, "consumer", s.names.consumer)}
}

func (s situation) button(id string) Button {
	return s.buttons[slices.IndexFunc(s.buttons, func(b Button) bool { return b.ID == id })]
}

func (s situation) copiesFrom(from site) bool {
	return s.button(standardCast.copiers[from]).Label == stopLabel
}

func (s situation) isBehind(at site) bool {
	return s.now.AtRisk(int(at)).Span > levelWithin
}

// isComingHome tells the first move of a failback from that of a failover.
func (s situation) isComingHome() bool {
	if s.producer == siteB {
		return s.copiesFrom(siteB)
	}
	return s.copiesFrom(siteB) || s.hasWrittenInB()
}

func (s situation) hasWrittenInB() bool {
	return slices.ContainsFunc(s.now.Switchovers(),
		func(over world.Switchover) bool { return over.To == int(siteB) })
}

// failOver moves the consumer first: in a topic for which it has no offset, it starts at the end.
func (s situation) failOver() *Advice {
	switch {
	case !s.UsesMaker() && s.copiesFrom(siteA):
		return s.press("a-to-b", "stop-mirror")
	case s.consumer == siteB:
		return s.press("producer", "producer")
	case s.producer == siteB:
		return s.moveConsumer("consumer-late")
	}
	return s.moveConsumer("consumer-first")
}

func (s situation) moveConsumer(reason string) *Advice {
	advice := s.press("consumer", reason)
	advice.Reason = forecast.Say("drill.next.with-note", "reason", advice.Reason,
		"note", s.moveNote())
	return advice
}

// prepareReturn brings A's stranded records to B, if the tool can, and then B's records to A.
func (s situation) prepareReturn() *Advice {
	rescues := s.UsesMaker() && s.hasLag(siteA)
	switch {
	case rescues && s.copiesFrom(siteA):
		return s.press("wait", "wait-stranded")
	case rescues && !(s.keepsNames() && s.copiesFrom(siteB)):
		return s.press("a-to-b", "rescue")
	case !s.UsesMaker() && s.copiesFrom(siteA):
		return s.press("a-to-b", "stop-mirror")
	case s.keepsNames() && s.copiesFrom(siteA):
		return s.press("a-to-b", "one-way")
	case !s.copiesFrom(siteB):
		return s.startCopy(siteB)
	case s.isBehind(siteB), s.UsesMaker() && s.syncsGroups() && !s.hasOffsetInA():
		return s.press("wait", "wait-back")
	case !s.UsesMaker():
		return s.press("producer", "producer-home-first")
	}
	return s.moveConsumer("consumer-first")
}

// hasLag reports whether a site has records that its MirrorMaker has yet to copy.
func (s situation) hasLag(from site) bool {
	return slices.ContainsFunc(s.now.Mirroring(),
		func(m world.Mirroring) bool { return m.Source == int(from) && m.Lag > 0 })
}

// hasOffsetInA reports whether A has the group's offset in the copy of B's records. It is also
// true if the group has none in B that could be synced.
func (s situation) hasOffsetInA() bool {
	group := s.now.Member(s.names.consumer).Group
	hasOffset := func(cluster int, tp api.TP) bool {
		return slices.ContainsFunc(s.now.Pointers(cluster, tp),
			func(p world.Pointer) bool { return p.Group == group && p.Client == 0 })
	}
	for _, m := range s.now.Mirroring() {
		for _, p := range m.Partitions {
			if m.Source == int(siteB) && hasOffset(m.Source, p.Source.TP) &&
				!hasOffset(m.Target, p.Target.TP) {
				return false
			}
		}
	}
	return true
}

// startCopy names the price of each tool's start.
func (s situation) startCopy(from site) *Advice {
	id := standardCast.copiers[from]
	switch {
	case !s.UsesMaker():
		return s.press(id, "copy-truncates")
	case from == siteA:
		return s.press(id, "standby")
	case s.keepsNames():
		return s.press(id, "copy-back-identity")
	}
	return s.press(id, "copy-back")
}

// comeHome moves the client that is still in B.
func (s situation) comeHome() *Advice {
	switch {
	case s.producer == siteB:
		return s.press("producer", "producer")
	case !s.UsesMaker() && s.copiesFrom(siteB):
		return s.stopCopyingBack()
	}
	return s.moveConsumer("consumer-late")
}

func (s situation) stopCopyingBack() *Advice {
	if s.isBehind(siteB) {
		return s.press("wait", "wait-back")
	}
	if s.UsesMaker() {
		return s.press("b-to-a", "one-way")
	}
	return s.press("b-to-a", "stop-mirror")
}

// atHome fetches what the clients have left in B, and makes B a standby again.
func (s situation) atHome() *Advice {
	leftInB := s.UsesMaker() && s.now.AtRisk(int(siteB)).Records > 0 && !s.copiesFrom(siteB)
	switch {
	case leftInB && s.keepsNames() && s.copiesFrom(siteA):
		return s.press("a-to-b", "one-way")
	case leftInB:
		return s.startCopy(siteB)
	case s.keepsNames() && s.copiesFrom(siteB):
		return s.stopCopyingBack()
	case !s.copiesFrom(siteA):
		return s.startCopy(siteA)
	case !s.hasWrittenInB():
		return s.press("site", "fail")
	}
	return nil
}
