package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// flowCast is all that the stops of a scene put into a flow. Clients go by their names, because
// their IDs can differ between the values of a control.
type flowCast struct {
	width      float32 // of the stage
	stops      []*view.Input
	partitions []castPartition
	producers  []string
	makers     []string
	groups     []castGroup

	// columns is the length of the longest log, and records are the named ones.
	columns   float32
	records   []stage.Worded
	hasOutbox bool // a record waits in its producer at some stop
	// live is set if its logs will grow, and isWhole as in the flow.
	live, isWhole bool
	lane          stage.Lane

	// The rest depends on the plan.
	rows      []logRow
	seats     []seat
	isAbreast bool
	detail    detail
	// hasWholeRecords is set if the cards give way before the records lose words.
	hasWholeRecords bool
}

// detail is how much the cards of a whole cluster's clients have.
type detail uint8

const (
	withTrays detail = iota
	withLines
	withStatus
	onlyNames
)

// castPartition is a partition that exists at some stop.
type castPartition struct {
	cluster     int
	tp          api.TP
	name, topic string
	replicas    []api.NodeID
	stops       int // at which it exists
	// named is the most records of the subject that it has, and keys the most keys among those.
	named, keys int
	pointedAt   bool // a stop's own subject singles out one of its records
}

// castGroup is a consumer group, or one consumer that has none.
type castGroup struct {
	name    string
	cluster int
	members []castMember
}

func (g *castGroup) has(name string) bool {
	return slices.ContainsFunc(g.members, func(m castMember) bool { return m.name == name })
}

type castMember struct {
	name    string
	reads   bool  // it has a partition or a record at some stop
	isSlow  bool  // it takes time to process a record
	records int64 // the most that it has received
}

func (f *flow) castOf(width float32) *flowCast {
	c := &flowCast{live: f.live != nil, isWhole: f.isWhole, width: width,
		stops: []*view.Input{f.in}}
	if !c.live || !c.isWhole {
		isOther := func(stop *view.Input) bool { return HasOneSite(&stop.Cue) == f.isWhole }
		c.stops = slices.DeleteFunc(slices.Clone(f.in.Stops()), isOther)
	}
	if len(c.stops) == 0 {
		c.stops = []*view.Input{f.in.AtStop()}
	}
	for _, stop := range c.stops {
		for _, tp := range f.shownOf(stop) {
			for at := range stop.After.Clusters {
				c.addPartition(stop, at, tp)
			}
		}
		c.addClients(stop)
	}
	sorting.Stable(c.partitions, func(a, b castPartition) int {
		return cmp.Or(a.cluster-b.cluster, a.tp.Compare(b.tp))
	})
	c.lane = c.chooseLane()
	return c
}

// shownOf lists the partitions that a stop may draw.
func (f *flow) shownOf(stop *view.Input) []api.TP {
	all := slices.DeleteFunc(cluster.Partitions(stop.After), func(tp api.TP) bool {
		return !stop.Cue.Scene.Cast.Topics.Allows(cluster.TopicName(stop.After, tp.Topic))
	})
	if f.only != nil && slices.Contains(all, *f.only) {
		return []api.TP{*f.only}
	}
	return all[:min(len(all), PartitionsMost)]
}

// findOrAdd returns the first item that matches, after appending a fresh one if none does.
func findOrAdd[T any](list *[]T, fresh T, matches func(T) bool) *T {
	i := slices.IndexFunc(*list, matches)
	if i < 0 {
		i = len(*list)
		*list = append(*list, fresh)
	}
	return &(*list)[i]
}

func (c *flowCast) addPartition(stop *view.Input, at int, tp api.TP) {
	w := stop.After
	state := w.Clusters[at].Partition(tp.Topic, tp.Partition)
	if state == nil {
		return
	}
	p := findOrAdd(&c.partitions, castPartition{cluster: at, tp: tp,
		name: w.PartName(tp.Topic, tp.Partition), topic: cluster.TopicName(w, tp.Topic)},
		func(p castPartition) bool { return p.tp == tp && p.cluster == at })
	p.stops++
	for _, id := range state.Replicas {
		if stop.Cue.Scene.Cast.Brokers.Allows(id.String()) && !slices.Contains(p.replicas, id) {
			p.replicas = append(p.replicas, id)
		}
	}
	if c.live && c.isWhole { // its plan must not depend on its records
		return
	}
	records, keys := recordsOf(stop, at, tp, stop.Cue.Subject), map[string]bool{}
	for _, r := range records {
		worded := stage.Worded{Key: r.Key, Value: stop.Cell(tp.Topic, r).Value}
		if word, _ := logview.Sign(stop.Theme, logview.Kind(r.Kind)); word != "" {
			worded.Signs = []string{word}
		} else {
			keys[r.Key] = true
		}
		c.records = append(c.records, worded)
	}
	p.named, p.keys = max(p.named, len(records)), max(p.keys, len(keys))
	p.pointedAt = p.pointedAt || len(singledOut(stop, at, tp)) > 0
	c.columns = max(c.columns, float32(endOffset(w, at, tp)))
}

// addClients leaves out a scene's consumer that has stopped without reading, unless it is named.
func (c *flowCast) addClients(stop *view.Input) {
	w, allowed := stop.After, stop.Cue.Scene.Cast.Clients
	addName := func(list *[]string, name string) {
		findOrAdd(list, name, func(other string) bool { return other == name })
	}
	for _, p := range w.Producers {
		if name := p.Client.Name; allowed.Allows(name) {
			addName(&c.producers, name)
			c.hasOutbox = c.hasOutbox || !c.live && unwritten(w, p.ID) != nil
		}
	}
	for _, m := range w.Makers {
		addName(&c.makers, m.Name)
	}
	add := func(group castGroup, now castMember, running bool) {
		now.reads = now.reads || now.records > 0
		isInCast := allowed.Allows(now.name) || allowed.Allows(group.name)
		stoppedUnread := !now.reads && !running && !c.live
		if !isInCast || stoppedUnread && !stop.Cue.Subject.HasClient(now.name) {
			return
		} else if c.live && c.isWhole {
			now.reads, now.records = true, 0
		}
		g := findOrAdd(&c.groups, group, func(g castGroup) bool {
			return g.name == group.name && g.cluster == group.cluster &&
				(g.name != "" || g.members[0].name == now.name)
		})
		m := findOrAdd(&g.members, now, func(m castMember) bool { return m.name == now.name })
		m.reads = m.reads || now.reads || len(g.members) <= len(c.partitions)
		m.records, m.isSlow = max(m.records, now.records), m.isSlow || now.isSlow
	}
	for i := range w.Members {
		m := &w.Members[i]
		add(castGroup{name: m.Group, cluster: m.Cluster}, castMember{name: m.Name,
			reads: len(m.Owned) > 0, records: m.Records, isSlow: m.Processing > 0}, m.Running)
	}
	for _, reader := range cluster.ConsumerList(w) {
		add(castGroup{name: reader.Group},
			castMember{name: reader.Name, records: reader.Reading.Next}, !reader.Gone)
	}
}

// chooseLane gives a machine with one producer and one log the arrows of its attempts, if it names
// them. Ledgers also need one consumer.
func (c *flowCast) chooseLane() stage.Lane {
	isOneChain := len(c.producers) == 1 && len(c.partitions) == 1
	isOnMessage := func(m invite.Move) bool {
		return m.Object == subject.AnyRequest || m.Object == subject.AnyResponse
	}
	switch {
	case !c.live || c.isWhole:
		return stage.NoLane
	case c.names(partRequests) && isOneChain && len(c.partitions[0].replicas) == 1:
		return stage.AttemptsLane
	case c.names(partLedgers) && !c.names(partRequests) && isOneChain && len(c.groups) == 1 &&
		len(c.groups[0].members) == 1:
		return stage.LedgersLane
	case slices.ContainsFunc(c.stops[0].Moves, isOnMessage):
		return stage.PressedLane
	case c.names("timers"):
		return stage.CountdownLane
	}
	return stage.PlainLane
}

// recordsOf lists the records of a subject that a partition has at the stop. Only the two ends of a
// long log are searched.
func recordsOf(in *view.Input, at int, tp api.TP, of *subject.Subject) (records []*view.Record) {
	const searched = 64
	_, l := longestLog(in.Cue.End, at, tp)
	if l == nil {
		return nil
	}
	cue := view.Cue{Subject: of}
	for offset := l.LogStart; offset < l.EndOffset; offset++ {
		if offset == l.LogStart+searched {
			offset = max(offset, l.EndOffset-searched)
		}
		if r := logrow.RecordAt(in, l, offset); r != nil && cue.About(tp.Topic, tp.Partition, r) {
			records = append(records, r)
		}
	}
	return records
}

// singledOut lists the records that the stop's own subject names by more than "all".
func singledOut(in *view.Input, at int, tp api.TP) []*view.Record {
	if in.Cue.Spotlight == nil {
		return nil
	}
	named := *in.Cue.Spotlight
	named.All = false
	return recordsOf(in, at, tp, &named)
}

func (c *flowCast) anyStop(test func(*view.Input) bool) bool {
	return slices.ContainsFunc(c.stops, test)
}

func (c *flowCast) isCompact() bool { return c.stops[0].Compact }

// shows reports whether any stop draws a part.
func (c *flowCast) shows(part string) bool {
	return c.anyStop(func(stop *view.Input) bool { return stop.Cue.Parts.Shows(part) })
}

// names reports whether any stop asks for a part.
func (c *flowCast) names(part string) bool {
	return c.anyStop(func(stop *view.Input) bool { return stop.Cue.Parts.Names(part) })
}

// partitionColumns is how many stand side by side.
func (c *flowCast) partitionColumns() (count int) {
	for _, row := range c.rows {
		count = max(count, row.column+1)
	}
	if !c.isAbreast {
		return 1
	}
	return count
}

// hasNoReadLinks is true of a machine whose consumer keeps a table of several replicas' records.
// Its layout has no lane for an arrow.
func (c *flowCast) hasNoReadLinks() bool {
	return c.live && !c.isWhole && len(c.seats) > 1 && c.anyStop(readsAsTable)
}

// held is the most named records, and the most tiles, that a consumer's card should have room for.
func (c *flowCast) held() (records, tiles float32) {
	const tilesMost = 3
	var received, named, keys float32
	for _, g := range c.groups {
		for _, m := range g.members {
			received = max(received, float32(m.records))
		}
	}
	for _, p := range c.partitions {
		named += float32(p.named)
		keys += float32(p.keys)
	}
	if c.names(partTable) {
		return max(keys, 1), 0
	}
	if c.stops[0].Cue.Subject.HasAll() { // a record that is read again is named too
		named *= 2
	}
	return max(min(received, named), 1), min(max(received-named, 0), tilesMost)
}

// keepsTable reports whether a consumer has keep=table. It may be nil.
func keepsTable(m *world.Member) bool { return m != nil && m.Table.IsKept }

// readsAsTable reports whether a picture is about the last value of each key in its logs.
func readsAsTable(in *view.Input) bool {
	isKept := false
	for i := range in.After.Members {
		isKept = isKept || keepsTable(&in.After.Members[i])
	}
	return isKept || in.Cue.Parts.Names(partFreshTable)
}
