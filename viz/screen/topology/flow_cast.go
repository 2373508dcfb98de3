package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// cast is all that the stops of a scene put on stage. Clients go by their names, because their IDs
// can differ between the values of a control.
type cast struct {
	width      float32 // of the stage
	stops      []*view.Input
	partitions []castPartition
	producers  []string
	groups     []castGroup

	// columns is the length of the longest log, and textWidth that of the widest named record.
	columns, textWidth float32
	hasMarkers         bool // a named record is a COMMIT or an ABORT
	hasOutbox          bool // a record waits in its producer at some stop
	live               bool // it is a machine's, whose logs will grow
}

// castPartition is a partition that exists at some stop.
type castPartition struct {
	tp          api.TP
	name, topic string
	replicas    []api.NodeID
	leaders     []api.NodeID // one for each stop at which it exists
	// named is the most records of the subject that it has, and keys the most keys among those.
	named, keys int
	pointedAt   bool // a stop's own subject singles out one of its records
}

// castGroup is a consumer group, or one consumer that has none.
type castGroup struct {
	name    string
	members []castMember
}

type castMember struct {
	name    string
	reads   bool  // it has a partition or a record at some stop
	records int64 // the most that it has received
}

func castOf(in *view.Input, live bool) *cast {
	c := &cast{live: live, stops: slices.DeleteFunc(slices.Clone(in.Stops()),
		func(stop *view.Input) bool { return !Flows(&stop.Cue) })}
	if len(c.stops) == 0 {
		c.stops = []*view.Input{in.AtStop()}
	}
	for _, stop := range c.stops {
		for _, tp := range Partitions(stop.After) {
			c.addPartition(stop, tp)
		}
		c.addClients(stop)
	}
	sorting.Stable(c.partitions, func(a, b castPartition) int { return a.tp.Compare(b.tp) })
	return c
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

func (c *cast) addPartition(stop *view.Input, tp api.TP) {
	w := stop.After
	fresh := castPartition{tp: tp, name: w.PartName(tp.Topic, tp.Partition),
		topic: cluster.TopicName(w, tp.Topic)}
	if !stop.Cue.Scene.Cast.Topics.Allows(fresh.topic) {
		return
	}
	p := findOrAdd(&c.partitions, fresh, func(p castPartition) bool { return p.tp == tp })
	p.leaders = append(p.leaders, cluster.LeaderOf(w, tp.Topic, tp.Partition))
	for _, id := range w.Clusters[0].Partition(tp.Topic, tp.Partition).Replicas {
		if stop.Cue.Scene.Cast.Brokers.Allows(id.String()) && !slices.Contains(p.replicas, id) {
			p.replicas = append(p.replicas, id)
		}
	}
	records, keys := recordsOf(stop, tp, stop.Cue.Subject), map[string]bool{}
	for _, r := range records {
		cell := stop.Cell(tp.Topic, r)
		if word, _ := logview.Sign(stop.Theme, cell.Kind); word != "" {
			cell = logview.Cell{Key: word}
			c.hasMarkers = true
		} else {
			keys[r.Key] = true
		}
		c.textWidth = max(c.textWidth, stop.Theme.Words(theme.Body).Bold().Width(cell.Key),
			stop.Theme.Words(theme.Body).Width(cell.Value))
	}
	p.named = max(p.named, len(records))
	p.keys = max(p.keys, len(keys))
	p.pointedAt = p.pointedAt || len(singledOut(stop, tp)) > 0
	c.columns = max(c.columns, float32(endOffset(w, tp)))
}

// addClients leaves out a scene's consumer that has stopped without reading, unless it is named.
func (c *cast) addClients(stop *view.Input) {
	w, allowed := stop.After, stop.Cue.Scene.Cast.Clients
	for _, p := range w.Producers {
		if name := p.Client.Name; allowed.Allows(name) {
			findOrAdd(&c.producers, name, func(other string) bool { return other == name })
			c.hasOutbox = c.hasOutbox || unwritten(w, p.ID) != nil
		}
	}
	add := func(group string, now castMember, running bool) {
		now.reads = now.reads || now.records > 0
		isInCast := allowed.Allows(now.name) || allowed.Allows(group)
		stoppedUnread := !now.reads && !running && !c.live
		if !isInCast || stoppedUnread && !stop.Cue.Subject.HasClient(now.name) {
			return
		}
		g := findOrAdd(&c.groups, castGroup{name: group}, func(g castGroup) bool {
			return g.name == group && (group != "" || g.members[0].name == now.name)
		})
		m := findOrAdd(&g.members, now, func(m castMember) bool { return m.name == now.name })
		m.reads = m.reads || now.reads || len(g.members) <= len(c.partitions)
		m.records = max(m.records, now.records)
	}
	for i := range w.Members {
		m := &w.Members[i]
		add(m.Group, castMember{name: m.Name, reads: len(m.Owned) > 0, records: m.Records},
			m.Running)
	}
	for _, reader := range cluster.ConsumerList(w) {
		add(reader.Group, castMember{name: reader.Name, records: reader.Reading.Next}, !reader.Gone)
	}
}

// recordsOf lists the records of a subject that a partition has at the stop. Only the two ends of a
// long log are searched.
func recordsOf(in *view.Input, tp api.TP, of *subject.Subject) (records []*view.Record) {
	const searched = 64
	_, l := longestLog(in.Cue.End, tp)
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
func singledOut(in *view.Input, tp api.TP) []*view.Record {
	if in.Cue.Spotlight == nil {
		return nil
	}
	named := *in.Cue.Spotlight
	named.All = false
	return recordsOf(in, tp, &named)
}

func (c *cast) anyStop(test func(*view.Input) bool) bool {
	return slices.ContainsFunc(c.stops, test)
}

func (c *cast) isCompact() bool { return c.stops[0].Compact }

// shows reports whether any stop draws a part.
func (c *cast) shows(part string) bool {
	return c.anyStop(func(stop *view.Input) bool { return stop.Cue.Parts.Shows(part) })
}

// names reports whether any stop asks for a part.
func (c *cast) names(part string) bool {
	return c.anyStop(func(stop *view.Input) bool { return stop.Cue.Parts.Names(part) })
}

// held is the most named records, and the most tiles, that a consumer's card should have room for.
func (c *cast) held() (records, tiles float32) {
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
