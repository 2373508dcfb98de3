package layers

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/machine"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/stepview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/story"
	"highwater/viz/view"
)

// flow is one moment of a Flow, as its layers read it.
type flow struct {
	in       *view.Input
	*Summary // of the world on display
	// settled is what readers see: the earlier world, until the step's writes have landed.
	settled *Summary
	// counted gives the lags: the earlier world, until the markers have moved.
	counted *Summary
	before  *Summary

	live    *Live // nil in a lesson
	isWhole bool
	only    *api.TP
	saved   machine.Saved
	windows []story.Window // of the step's events; nil once the step is over
	change  float32        // progress from the world before the step to the world after it

	// The rest is set while a model is built. layout is nil for one that is only planned from.
	cast       *flowCast
	partitions moment
	layout     *stage.Layout
	// logs are those that the model has so far.
	logs []*draft
	// requestOf has the request of each attempt, by its ID.
	requestOf map[string]int64
}

func (sc Flow) at(in *view.Input) *flow {
	f := &flow{in: in, Summary: sc.After, before: sc.Before, live: sc.Live, only: sc.Only,
		isWhole: sc.IsWhole || !HasOneSite(&in.Cue), saved: sc.Saved, change: 1}
	if in.Machine != nil {
		f.saved = in.Machine.Saved
	}
	if in.Phase < 1 {
		f.change = story.Window{From: in.Beat.Still(), To: 1}.Ease(in.Phase)
		f.windows = story.Windows(in.Step, in.Beat, nil)
	}
	if f.change == 0 || f.awaitsJoin() {
		f.Summary = sc.Before
	}
	f.settled, f.counted = f.Summary, f.Summary
	return f
}

// atStop is the flow at rest at a stop, for planning.
func (f *flow) atStop(stop *view.Input) *flow {
	sc, isFlow := stop.Screen.(Flow)
	summary := sc.After
	if !isFlow || summary.World != stop.After || summary.isHeldBack { // its answer needs room too
		summary = Summarize(stop.After)
	}
	return &flow{in: stop, Summary: summary, settled: summary, counted: summary, before: summary,
		live: f.live, isWhole: f.isWhole, only: f.only, change: 1, cast: f.cast}
}

func (f *flow) shows(part string) bool { return f.in.Cue.Parts.Shows(part) }

func (f *flow) names(part string) bool { return f.in.Cue.Parts.Names(part) }

func (f *flow) hides(part string) bool { return slices.Contains(f.in.Cue.Parts.Hidden, part) }

func (f *flow) isLevel() bool {
	m := f.in.Machine
	return m != nil && m.Board != nil && m.Board.Level != nil
}

// modelIn returns the model of the moment, and its places in an area.
func (f *flow) modelIn(area draw.Box) (*stage.Model, *stage.Layout) {
	plan := f.planIn(area)
	f.cast = plan.cast
	f.read()
	if f.afterWrites() == 0 {
		f.settled = f.before
	}
	if f.afterWrites() < 1 {
		f.counted = f.before
	}
	columns := make([][]stage.Column, len(f.partitions))
	for i, s := range f.partitions {
		s.saved = logrow.Saved(f.in, f.saved, s.leaderLog())
		columns[i] = s.window(plan.Places(i))
	}
	f.layout = plan.Scrolled(columns)
	model := f.model()
	f.addClients(model)
	f.addLinks(model)
	f.addMessages(model)
	return model, f.layout
}

// read finds the replicas of the partitions that have a row. Their records are read only once their
// columns are known, so a frame costs the same however long the cluster has been running.
func (f *flow) read() {
	f.partitions = nil
	for i := range f.cast.rows {
		row := &f.cast.rows[i]
		tp := row.partitionAt(f.in.Cue.End)
		s := &partition{in: f.in, flow: f, play: strip.Playing(f.in), topic: tp.Topic,
			part: tp.Partition, at: row.cluster, index: i, isOneOfMany: len(f.cast.partitions) > 1,
			copies: &view.Copies{}, forgot: -1, cast: &cast{seats: f.cast.seats}}
		if p := s.state(); p != nil {
			s.leader, s.replicas = p.Leader, p.Replicas
			for r := range cluster.AssignedIn(f.in.After, s.at, s.topic, s.part) {
				s.lanes = append(s.lanes, s.scrollingLane(&r))
			}
		}
		f.partitions = append(f.partitions, s)
	}
}

func (s *partition) scrollingLane(r *cluster.Replica) lane {
	f := s.flow
	l := lane{agreed: r.Agreed, cleaning: r.Cleaning,
		status: node.ReplicaOf(f.World, r.Node, s.topic, s.part)}
	l.state, l.deposed = l.status.State(), l.status.Deposed
	l.Log = strip.Log{Node: r.Node, Topic: s.topic, Part: s.part, Before: r.Log, After: r.Log,
		Now: r.Log}
	if f.in.Phase < 1 {
		l.Before = cmp.Or(cluster.Log(f.in.Before, r.Node, s.topic, s.part), r.Log)
	}
	return l
}

func (s *partition) tp() api.TP { return api.TP{Topic: s.topic, Partition: s.part} }

func (s *partition) name() string { return s.in.After.PartName(s.topic, s.part) }

// state is the controller's, in the world on display. It is nil while the partition does not exist.
func (s *partition) state() *metadata.Partition {
	if s.at >= len(s.flow.World.Clusters) {
		return nil
	}
	return s.flow.World.Clusters[s.at].Partition(s.topic, s.part)
}

// leaderLog is nil if no running broker leads the partition.
func (s *partition) leaderLog() *log.Log {
	p := cluster.PartitionIn(s.in.After, s.at, s.topic, s.part)
	if p == nil || !cluster.Up(s.in.After, p.Leader) {
		return nil
	}
	return cluster.Log(s.in.After, p.Leader, s.topic, s.part)
}

// longestLog returns the replica of a partition that has come furthest in a cluster, or nil if
// there is none.
func longestLog(w *world.World, at int, tp api.TP) (id api.NodeID, longest *log.Log) {
	if at >= len(w.Clusters) {
		return 0, nil
	}
	for _, b := range cluster.BrokerList(w, at) {
		r := b.Replica(tp.Topic, tp.Partition)
		if r != nil && (longest == nil || r.Log.EndOffset > longest.EndOffset) {
			id, longest = b.ID, r.Log
		}
	}
	return id, longest
}

// endOffset is the end of that log.
func endOffset(w *world.World, at int, tp api.TP) int64 {
	if _, l := longestLog(w, at, tp); l != nil {
		return l.EndOffset
	}
	return 0
}

// model has the hosts with their logs and marks.
func (f *flow) model() *stage.Model {
	m := &stage.Model{Hosts: make([]stage.Host, len(f.cast.seats))}
	for i, s := range f.partitions {
		if f.layout != nil {
			s.columns = &f.layout.Axes[i]
		}
		m.Partitions = append(m.Partitions, s.scrollingHeading())
	}
	for i := range f.cast.seats {
		seat, host := &f.cast.seats[i], &m.Hosts[i]
		f.nameHost(seat, host)
		host.Logs = make([]stage.Log, len(seat.partitions))
		for j, index := range seat.partitions {
			f.partitions[index].fillWindow(m, seat, host, &host.Logs[j])
		}
	}
	for _, s := range f.partitions {
		for _, l := range layers {
			if l.onWindows != nil && s.lanes != nil {
				l.onWindows(s, m)
			}
		}
	}
	f.addDividers(m)
	f.addFooter(m)
	return m
}

func (s *partition) scrollingHeading() stage.Partition {
	row := &s.flow.cast.rows[s.index]
	p := stage.Partition{Name: s.name(), Column: row.column, IsMinor: row.isMinor, End: s.end,
		Numbered: s.end, Ruler: []string{s.in.Say("replicas.offset")}}
	if s.flow.live == nil && s.flow.names(partTransactions) { // the LSO has their place
		p.Ruler = nil
	}
	return p
}

// fillWindow gives a seat's log of the partition its name, its cells and its marks.
func (s *partition) fillWindow(m *stage.Model, seat *seat, host *stage.Host, log *stage.Log) {
	f, id := s.flow, s.leader
	log.Partition, log.InFiles = s.index, f.cast.names(partSegments)
	if seat.nodes != nil {
		id = seat.nodes[0]
	}
	b := &draft{partition: s, seat: seat, host: host, log: log}
	b.nameLog(id)
	if s.replicas == nil || seat.nodes != nil && !slices.Contains(s.replicas, id) {
		log.IsVacant = true
		return
	}
	i := s.laneAt(id)
	if i < 0 {
		b.addAbsence(id)
		return
	}
	b.lane = &s.lanes[i]
	b.row = &logrow.Row{In: s.in, Play: &s.play, Log: &b.lane.Log, Pale: f.shows(partDetails) ||
		f.isWhole}
	log.Leads, log.IsOff, log.End = id == s.leader, b.lane.state.Halted(), b.lane.After.EndOffset
	f.logs = append(f.logs, b)
	if s.columns != nil {
		b.addScrolledCells(&m.Partitions[s.index])
	}
	for _, layer := range layers {
		if layer.onWindow != nil && !m.Partitions[s.index].IsMinor {
			layer.onWindow(b)
		}
	}
	sorting.Stable(log.Rows, func(a, b stage.Row) int { return a.Rank - b.Rank })
}

// nameLog writes a log's partition and, under it, its broker or its role there.
func (b *draft) nameLog(id api.NodeID) {
	f, name, log := b.flow, b.name(), b.log
	log.Node, log.Say, log.Topic = id.String(), name, cluster.TopicName(b.in.After, b.topic)
	switch {
	case f.cast.isAbreast || f.cast.lane == stage.LedgersLane:
	case f.shows(partPartitions) || b.isOneOfMany && !f.hides(partPartitions):
		log.Name = stage.Text{Forms: []string{name}, IsData: true}
	case b.seat.nodes == nil:
		log.Name = stage.Text{Forms: []string{b.in.Say("cluster.log")}, IsLarge: true}
	}
	log.Name.Line, log.Name.Say = "select partition:"+name, name
	if id == 0 {
		return
	}
	log.Target = nodeview.Target{Object: name + "/" + log.Node,
		Say: b.in.Say("cluster.replica", "name", name, "n", cluster.Number(id))}
	log.IsSelected = slices.ContainsFunc([]view.Selection{b.in.Select, b.in.Cue.Focus},
		func(q view.Selection) bool {
			return q.Kind == view.SelectBroker && q.Node == id && q.Topic == b.topic &&
				q.Part == b.part
		})
	switch {
	case f.cast.isAbreast:
	case b.seat.nodes != nil && b.isOneOfMany:
		role := node.ReplicaOf(f.World, id, b.topic, b.part).Role
		log.State.Forms = []string{b.in.Say(role.Key())}
	case b.seat.nodes == nil && f.shows(partLeader):
		log.State = stage.Text{Line: "select " + log.Node,
			Forms: []string{b.in.Say("stage.broker", "n", cluster.Number(id))}}
	}
}

// leading returns the leader's log of a partition, or nil if the model has none.
func (f *flow) leading(tp api.TP, at int) *draft {
	for _, b := range f.logs {
		if b.log.Leads && b.at == at && b.tp() == tp {
			return b
		}
	}
	return nil
}

// logs lists those that the model has of a partition, from the top.
func (s *partition) logs() []*draft {
	return slices.DeleteFunc(slices.Clone(s.flow.logs),
		func(b *draft) bool { return b.partition != s })
}

// inView reports whether an offset has a column of its own.
func (s *partition) inView(offset int64) bool {
	return slices.Contains(s.columns.Cols, stage.Column{From: offset, To: offset + 1})
}

// pointsAt reports whether an actor is selected itself, and not for one of its replicas, or whether
// the lesson points at it.
func (f *flow) pointsAt(object string) bool {
	return slices.ContainsFunc([]view.Selection{f.in.Select, f.in.Cue.Focus},
		func(q view.Selection) bool {
			isClient := q.Kind == view.SelectClient && f.World.Name(q.Node) == object
			isBroker := q.Kind == view.SelectBroker && q.Topic < 0 && q.Node.String() == object
			return isClient || isBroker
		})
}

// isMarked reports whether the steps mark the record at an offset.
func (f *flow) isMarked(offset int64) bool { return f.hasMark(subject.OffsetName(offset)) }

func (f *flow) hasMark(name string) bool {
	return f.in.Steps != nil && slices.ContainsFunc(f.in.Steps.Marks,
		func(m stepview.Mark) bool { return m.Name == name })
}

// say is a text in one tone.
func say(tone stage.Tone, forms ...string) stage.Text {
	return stage.Text{Forms: forms, Tone: tone}
}

// sentence joins what is said of an actor, leaving out the empty items.
func sentence(items ...string) string {
	return strings.Join(slices.DeleteFunc(items, func(item string) bool { return item == "" }),
		", ")
}

func number[N int | int32 | int64](n N) string { return strconv.FormatInt(int64(n), 10) }
