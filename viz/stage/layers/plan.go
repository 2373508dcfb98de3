package layers

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// moment has each partition of the picture.
type moment []*partition

func readAll(in *view.Input, at int, partitions []api.TP) (m moment) {
	for i, tp := range partitions {
		s := read(in, at, tp)
		s.index, s.isOneOfMany = i, len(partitions) > 1
		if asksForFiles(in) {
			s.readFiles()
		}
		m = append(m, s)
	}
	return m
}

func (m moment) exists() bool {
	return slices.ContainsFunc(m, func(s *partition) bool { return s.lanes != nil })
}

func (m moment) names() (list []api.TP) {
	for _, s := range m {
		list = append(list, api.TP{Topic: s.topic, Partition: s.part})
	}
	return list
}

// cast is what holds throughout a scene, and so must be known at each of its moments.
type cast struct {
	seats []seat
	// cleaners are the leaders whose cleaner is drawn under a limit.
	cleaners []api.NodeID
	// explainsLimit is set if the words around the MTRO's flag say what it does to them.
	explainsLimit bool
	// hasLevels is set if read_committed and read_uncommitted consumers ever get different values.
	hasLevels bool
	// hasCells and hasTiers are set if some stop draws files so. With hasBodies, each log divides
	// its room by itself.
	hasCells, hasTiers, hasBodies bool
	// width is that of the picture, for its diagrams.
	width float32
}

// plan is a scene's layout with the cast that it is for.
type plan struct {
	*stage.Layout
	*cast
}

// planIn returns the plan of the scene or, if none of its stops has the partition, of this moment
// alone. Brokers that agree at every stop can still differ at this moment, as after a fault of the
// reader's. They then get the scene's layout with a seat for each, if there is room.
func (m moment) planIn(area draw.Box) *plan {
	type key struct {
		area    draw.Box
		cluster int
		first   api.TP
		parted  string
		// replica is the one that is shown alone.
		replica  api.NodeID
		isZoomed bool
	}
	s := m[0]
	ofScene := func(parted []api.NodeID) *plan {
		k := key{area: area, cluster: s.at, first: api.TP{Topic: s.topic, Partition: s.part},
			isZoomed: s.in.View.Zoom > 1}
		if s.isAlone {
			k.replica = s.in.Select.Node
		}
		if parted != nil {
			k.parted = fmt.Sprint(parted)
		}
		return view.Once(s.in, k, func() *plan { return planStops(s.in, m.stops(), parted, area) })
	}
	shared := ofScene(nil)
	if shared == nil && !m.exists() {
		return planStops(s.in, []moment{readAll(s.in.AtStop(), s.at, m.names())}, nil, area)
	} else if shared == nil {
		return planStops(s.in, []moment{m}, nil, area)
	}
	parted := s.disagreeing(shared.seats)
	if parted == nil {
		return shared
	}
	apart := ofScene(parted)
	if apart.Lacking > shared.Lacking {
		s.in.Report(apart.Shortage) // a figure that is being measured grows for it
		return shared
	}
	return apart
}

// stops are those of the scene that show the same partitions.
func (m moment) stops() (list []moment) {
	at, names := m[0].at, m.names()
	for _, in := range m[0].in.Stops() {
		isOfOthers := Chosen(in) != names[0] && len(names) == 1 && !asksForPartitions(in)
		if in.Cue.Cluster(in.Select) != at || isOfOthers {
			continue
		}
		if stop := readAll(in, at, names); stop.exists() {
			list = append(list, stop)
		}
	}
	return list
}

func planStops(in *view.Input, stops []moment, parted []api.NodeID, area draw.Box) *plan {
	if len(stops) == 0 {
		return nil
	}
	apart := cast{width: area.W}
	for _, s := range slices.Concat(stops...) {
		s.noteForms(&apart)
		apart.hasLevels = apart.hasLevels || s.isolated
		if s.showsCleaner() || s.lead() != nil && s.in.Cue.Parts.Names(partCleaner) {
			apart.cleaners = append(apart.cleaners, s.leader)
			apart.explainsLimit = apart.explainsLimit || !s.hasReports() || s.isCloseUp()
		}
	}
	merged := apart
	apart.seats, merged.seats = seatsIn(stops, parted, false), seatsIn(stops, parted, true)
	scene := stage.Scene{IsCompact: in.Compact, IsCentred: in.Scene != nil,
		Stage: planner.Stage{Area: area, Theme: in.Theme, Grows: in.Bare,
			Demands: in.Demands()},
		HasNamesAbove: stops[0][0].isFiled && len(apart.seats) == 1}
	if stops[0].hasReaders() {
		scene.Cast = readersCast(stops, apart.hasTiers)
	} else {
		scene.Cast = clientsAt{Input: in}.cast(stops[0][0].isOnCard)
	}
	for _, stop := range stops {
		model := stop.model(&apart, nil)
		for i, s := range stop {
			model.Partitions[i].Offsets = s.offsets()
		}
		scene.Apart = append(scene.Apart, model)
		if len(merged.seats) < len(apart.seats) {
			scene.Merged = append(scene.Merged, stop.model(&merged, nil))
		}
	}
	layout := stage.Plan(scene)
	if layout.IsMerged && scene.Merged != nil {
		return &plan{Layout: layout, cast: &merged}
	}
	return &plan{Layout: layout, cast: &apart}
}

// routesFor lists the ways that the messages of the steps may take.
func (p *plan) routesFor(in *view.Input, m *stage.Model) []stage.Route {
	if !in.InSteps {
		return nil
	}
	return p.Routes(m)
}

// isOnCard reports whether an action concerns the cluster on stage, and belongs on a client's card.
func (s *partition) isOnCard(a *action) bool {
	return a.Broker.Cluster() == s.at && (a.Client != view.TxnCoordinator || !s.seatsCoordinator())
}
