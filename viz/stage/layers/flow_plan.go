package layers

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// flowPlan is a flow's layout with the cast that it is for.
type flowPlan struct {
	*stage.Layout
	cast *flowCast
}

// logRow is the place of a partition in the picture.
type logRow struct {
	cluster, column int
	// choices has one partition, or several that the scene adds. Of those it shows the longest.
	choices []api.TP
	isMinor bool // it has no record of the subject
}

func (r *logRow) mayShow(tp api.TP) bool { return slices.Contains(r.choices, tp) }

// partitionAt is the partition that the row shows on the way to a stop.
func (r *logRow) partitionAt(stop *world.World) api.TP {
	return slices.MaxFunc(r.choices, func(a, b api.TP) int {
		return cmp.Compare(endOffset(stop, r.cluster, a), endOffset(stop, r.cluster, b))
	})
}

// planIn returns the plan of the scene. A whole cluster that runs has no stops, and keeps its plan
// for as long as it has the same actors and rows.
func (f *flow) planIn(area draw.Box) *flowPlan {
	type sceneKey struct {
		area    draw.Box
		isWhole bool
	}
	type wholeKey struct {
		area  draw.Box
		texts *i18n.Texts
		lang  i18n.Lang
		theme theme.Theme
		cast  string
	}
	if !f.isWhole {
		return view.Once(f.in, sceneKey{area: area}, func() *flowPlan { return f.planScene(area) })
	}
	plan := func() *flowPlan { return f.planWhole(area) }
	if f.live == nil {
		return view.Once(f.in, sceneKey{area: area, isWhole: true}, plan)
	}
	return view.Memo(f.in.Cache, wholeKey{area: area, texts: f.in.Texts, lang: f.in.Lang,
		theme: *f.in.Theme, cast: f.describeWhole()}, plan)
}

// planScene gives every broker a box if that is asked for, and otherwise has one box for the
// leaders. If that has no room for all that the scene names, fewer partitions get a row.
func (f *flow) planScene(area draw.Box) *flowPlan {
	const rowsUsual, cellLeast = 4, 18
	c := f.castOf(area.W)
	var best *flowPlan
	if byBroker := c.byBroker(); byBroker != nil && c.shows(partFollowers) {
		best = f.plan(byBroker, area)
		if c.names(partFollowers) || len(best.Dropped) == 0 {
			return best
		}
	}
	rows := len(c.partitions)
	l := f.plan(c.inOneBox(rows), area)
	lacking := cmp.Or(best, l).Lacking
	for rows > rowsUsual && len(l.Dropped) > 0 || rows > 1 && l.CellHeight() < cellLeast {
		rows--
		l = f.plan(c.inOneBox(rows), area)
	}
	for _, p := range c.partitions {
		if p.pointedAt && !l.cast.hasRow(p.tp) {
			l.Dropped = append(l.Dropped, p.name)
		}
	}
	if best == nil || len(l.Dropped) < len(best.Dropped) {
		best = l
	}
	best.Lacking = lacking
	return best
}

// planWhole takes from the clients' cards until all of them have room. They keep their trays only
// if the logs are easy to read. In a single partition, the records' words come first.
func (f *flow) planWhole(area draw.Box) (best *flowPlan) {
	const cellEasy, placesEasy = 36, 3
	c := f.castOf(area.W).byBroker()
	for detail := withTrays; f.only != nil && detail <= onlyNames; detail++ {
		own := *c
		own.detail, own.hasWholeRecords = detail, true
		best = f.plan(&own, area)
		if best.Dropped == nil && best.CellHeight() >= logview.RecordHeightLeast {
			return best
		}
	}
	for detail := withTrays; detail <= onlyNames; detail++ {
		own := *c
		own.detail = detail
		best = f.plan(&own, area)
		isEasy := best.CellHeight() >= cellEasy && (c.rows == nil || best.Places(0) >= placesEasy)
		if best.Dropped == nil && (detail > withTrays || isEasy) {
			break
		}
	}
	return best
}

// describeWhole has all that the plan of a whole cluster depends on.
func (f *flow) describeWhole() string {
	f.cast = f.castOf(0).byBroker()
	text := fmt.Appendln(nil, f.in.Cue.Parts, f.in.Compact, f.in.Bare, f.cast.producers,
		f.cast.makers, f.cast.groups, f.cast.seats, len(f.Partitions), f.only != nil,
		len(f.DamagedPartitions()) < 2)
	for i := range f.cast.partitions {
		p := &f.cast.partitions[i]
		text = fmt.Append(text, p.name, p.tp, f.coveredLosses(p.cluster, p.tp) != nil)
	}
	for i := range f.cast.seats {
		for _, d := range f.dividersAbove(i) {
			text = fmt.Append(text, i, d.Kind)
		}
	}
	for i := range f.cast.groups {
		text = fmt.Append(text, f.hasGroupLines(&f.cast.groups[i]))
	}
	return string(text)
}

func (f *flow) plan(c *flowCast, area draw.Box) *flowPlan {
	planned := *f
	planned.cast = c
	scene := stage.Scene{IsCompact: c.isCompact(), Window: c.window(),
		Stage: planner.Stage{Area: area, Theme: f.in.Theme, Grows: f.in.Bare,
			Demands: f.in.Demands()}}
	for _, stop := range c.stops {
		at := planned.atStop(stop)
		if stop == f.in {
			at.Summary, at.settled, at.counted = f.Summary, f.Summary, f.Summary
		}
		at.read()
		scene.Apart = append(scene.Apart, at.model())
	}
	scene.Cast = planned.clients(scene.Window)
	return &flowPlan{Layout: stage.Plan(scene), cast: c}
}

// window describes the logs to the stage.
func (c *flowCast) window() *stage.Window {
	const least, inTask, openEnd, withLabel = 3, 6, 0.8, 2.2
	const running, inFiles = 7, 10 // the columns of a running log on a wide stage
	w := &stage.Window{Records: c.records, Longest: c.columns, Lane: c.lane, IsRunning: c.live,
		IsOneBox: c.isOneBox(), IsAbreast: c.isAbreast, IsCrowded: c.isWhole,
		IsSqueezed: c.detail == onlyNames, HasWholeRecords: c.hasWholeRecords,
		IsLarge: slices.Contains(c.stops[0].Cue.Scene.Large, partRecords)}
	switch {
	case c.lane == stage.LedgersLane:
		w.Tags = stage.PhraseTags
	case c.lane == stage.AttemptsLane:
		w.Tags = stage.NumberedTags
	case c.live && c.names(partCommits) && !c.isWhole:
		w.Tags = stage.WordTags
	case c.live && c.names(partAcks):
		w.Tags = stage.BadgeTags
	}
	if c.live && c.names(partSegments) {
		w.Longest = inFiles
	} else if c.live {
		w.Longest = running
	}
	w.Wanted = max(w.Longest, least)
	if c.anyStop(func(stop *view.Input) bool { return stop.Panel != nil && stop.Panel.InTask }) {
		w.Wanted = max(w.Wanted, inTask) // for the learner's records
	}
	if len(c.groups) > 0 && c.shows(partPositions) || c.showsAJoin() {
		w.Wanted += withLabel
	} else {
		w.Wanted += openEnd
	}
	return w
}

// showsAJoin reports whether a follower's return to the ISR is played, which needs room for words.
func (c *flowCast) showsAJoin() bool {
	inSync := func(stop *view.Input) (count int) {
		for _, p := range c.partitions {
			if state := cluster.PartitionOf(stop.After, p.tp.Topic, p.tp.Partition); state != nil {
				count += len(state.ISR)
			}
		}
		return count
	}
	isPlayed := slices.Contains(c.stops[0].Cue.Scene.Play, event.ISRChanged.String()) &&
		c.names(partFollowers) && len(c.partitions) == 1
	for i := 1; i < len(c.stops) && isPlayed; i++ {
		if inSync(c.stops[i]) > inSync(c.stops[i-1]) {
			return true
		}
	}
	return false
}

// inOneBox is the cast with one host for the leaders' logs, in a limited number of rows.
func (c flowCast) inOneBox(rowsMost int) *flowCast {
	hasSubject := !c.stops[0].Cue.Subject.HasAll() &&
		slices.ContainsFunc(c.partitions, func(p castPartition) bool { return p.named > 0 })
	added := logRow{choices: c.takingTurns(), isMinor: hasSubject}
	var pointedAt []api.TP
	for _, p := range c.partitions {
		if p.pointedAt {
			pointedAt = append(pointedAt, p.tp)
		}
		if added.mayShow(p.tp) {
			added.isMinor = added.isMinor && p.named == 0
		} else {
			c.rows = append(c.rows,
				logRow{choices: []api.TP{p.tp}, isMinor: hasSubject && p.named == 0})
		}
	}
	if len(added.choices) > 0 {
		c.rows = append(c.rows, added)
	}
	for i := len(c.rows) - 1; i >= 0 && len(c.rows) > rowsMost; i-- {
		if !slices.ContainsFunc(pointedAt, c.rows[i].mayShow) {
			c.rows = slices.Delete(c.rows, i, i+1)
		}
	}
	c.rows = c.rows[:min(len(c.rows), rowsMost)]
	c.seats = []seat{{names: []string{subject.NameBrokers}}}
	for i := range c.rows {
		c.seats[0].partitions = append(c.seats[0].partitions, i)
	}
	return &c
}

// takingTurns lists the partitions that the scene adds, if they are many and can share one row: at
// no stop do two of them have records.
func (c *flowCast) takingTurns() (added []api.TP) {
	const ownRowsMost = 2
	for _, p := range c.partitions {
		if p.stops < len(c.stops) {
			added = append(added, p.tp)
		}
	}
	twoHaveRecords := func(stop *view.Input) bool {
		isEmpty := func(tp api.TP) bool { return endOffset(stop.After, 0, tp) == 0 }
		return len(slices.DeleteFunc(slices.Clone(added), isEmpty)) > 1
	}
	if len(added) <= ownRowsMost || c.anyStop(twoHaveRecords) {
		return nil
	}
	return added
}

// byBroker is the cast with a host for each broker, or nil if a scene would have too many rows.
func (c flowCast) byBroker() *flowCast {
	const replicaRowsMost = 6
	seatOf := func(id api.NodeID) *seat {
		return findOrAdd(&c.seats, seat{nodes: []api.NodeID{id}, names: []string{id.String()}},
			func(s seat) bool { return s.nodes[0] == id })
	}
	var columns []api.TP
	var replicas int
	for i, p := range c.partitions {
		findOrAdd(&columns, p.tp, func(tp api.TP) bool { return tp == p.tp })
		c.rows = append(c.rows, logRow{cluster: p.cluster, column: slices.Index(columns, p.tp),
			choices: []api.TP{p.tp}})
		for _, id := range p.replicas {
			seat := seatOf(id)
			seat.partitions, replicas = append(seat.partitions, i), replicas+1
		}
	}
	for i := 0; c.isWhole && i < len(c.stops); i++ {
		for b := range c.stops[i].After.AllBrokers() {
			if !b.Removed {
				seatOf(b.ID)
			}
		}
	}
	if c.seats == nil || replicas > replicaRowsMost && !c.live && !c.isWhole {
		return nil
	}
	sorting.Stable(c.seats, func(a, b seat) int {
		return cmp.Or(a.nodes[0].Cluster()-b.nodes[0].Cluster(),
			cmp.Compare(c.firstOfRack(a.nodes[0]), c.firstOfRack(b.nodes[0])),
			cmp.Compare(a.nodes[0], b.nodes[0]))
	})
	c.isAbreast = c.isWhole || c.live && len(c.partitions) > 1
	return &c
}

// firstOfRack orders the brokers of a whole cluster by their racks.
func (c *flowCast) firstOfRack(id api.NodeID) api.NodeID {
	w := c.stops[len(c.stops)-1].After
	for _, b := range cluster.BrokerList(w, id.Cluster()) {
		if c.isWhole && b.Rack == rackOf(w, id) {
			return b.ID
		}
	}
	return 0
}

func (c *flowCast) isOneBox() bool { return c.seats[0].nodes == nil }

func (c *flowCast) hasRow(tp api.TP) bool {
	return slices.ContainsFunc(c.rows, func(r logRow) bool { return r.mayShow(tp) })
}
