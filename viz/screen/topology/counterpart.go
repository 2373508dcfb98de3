package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/counterpart"
	"highwater/sim/world"
	"highwater/viz/parts/logview"
)

// The words for records that the second run has not acknowledged, and so has not lost.
const (
	wordWaiting = "damage.mark.waiting"
	wordAbsent  = "damage.mark.absent"
)

// counterparts pins, in the second run of a comparison, the records that the first run damaged.
// The result lasts while both runs stay at their moments.
func (s *scene) counterparts(tp api.TP) *pins {
	if s.compared.with != s.original {
		s.compared.with, s.compared.pins = s.original, map[api.TP]*pins{}
		s.compared.runs = counterpart.Between(s.original.World, s.World)
	}
	if s.compared.pins[tp] == nil {
		own := s.pinsOf(tp)
		s.compared.pins[tp] = &pins{runs: own.runs,
			sets: slices.Concat(own.sets, pinDamage(s.original.Damage, tp, s.pinCounterpart))}
	}
	return s.compared.pins[tp]
}

// pinCounterpart pins what has become of a record here. It returns nil if that is unknown, or if
// the record suffered the same damage.
func (s *scene) pinCounterpart(d *world.Damage, r world.DamagedRecord) []*pin {
	fate, intact := s.compared.runs.FateOf(d, r), "damage.intact."+string(d.Kind)
	if fate.State == counterpart.Unknown || fate.State == counterpart.SameDamage {
		return nil
	}
	if d.Kind == "resurrected" {
		set := pinSet(d, r)
		set[0].broker, set[0].marks, set[0].word, set[1].word = 0, logview.Intact, intact, ""
		return set
	}
	p := pin{DamagedRecord: fate.Record, cluster: d.Cluster}
	switch fate.State {
	case counterpart.Absent:
		p.marks, p.word = logview.Unreadable, wordAbsent
	case counterpart.Pending:
		p.marks, p.word = logview.Unreadable, wordWaiting
	case counterpart.Intact:
		p.marks, p.word = logview.Intact, intact
	}
	if fate.Overtaker == nil {
		return []*pin{&p}
	}
	overtaker := p
	overtaker.DamagedRecord = *fate.Overtaker
	return []*pin{&p, &overtaker}
}
