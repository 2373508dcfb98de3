package audit

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/text/sorting"
)

// Index says which call of send a record comes from. The answer is the same in every retry, replica
// and copy, and after compaction. It holds for every world up to that of its audit.
type Index struct {
	audit  *Audit
	writes map[term][]*Write  // by offset
	copies map[term][]arrival // by offset
	epochs map[Place][]int32  // ascending
}

// term is a leader epoch of a partition, within which an offset names one record.
type term struct {
	Place
	epoch int32
}

// arrival is a run that a route has copied. No earlier one of its term ends after reach.
type arrival struct {
	*copyRun
	route *route
	reach int64
}

// Index takes time in proportion to the batches that were written.
func (a *Audit) Index() *Index {
	x := &Index{audit: a, writes: map[term][]*Write{}, copies: map[term][]arrival{},
		epochs: map[Place][]int32{}}
	var terms []term
	meet := func(at Place, epoch int32) term {
		t := term{Place: at, epoch: epoch}
		if i, isKnown := slices.BinarySearch(x.epochs[at], epoch); !isKnown {
			terms, x.epochs[at] = append(terms, t), slices.Insert(x.epochs[at], i, epoch)
		}
		return t
	}
	for _, s := range a.streams {
		for w := s.latest; w != nil; w = w.previous {
			t := meet(Place{Cluster: w.Cluster, TP: w.TP}, w.Epoch)
			x.writes[t] = append(x.writes[t], w)
		}
	}
	for i := range a.routes {
		for run := a.routes[i].latest; run != nil; run = run.previous {
			t := meet(a.routes[i].target, run.target.Epoch)
			x.copies[t] = append(x.copies[t], arrival{copyRun: run, route: &a.routes[i]})
		}
	}
	for _, t := range terms {
		sorting.Stable(x.writes[t],
			func(a, b *Write) int { return cmp.Compare(a.From, b.From) })
		runs := x.copies[t]
		sorting.Stable(runs,
			func(a, b arrival) int { return cmp.Compare(a.target.From, b.target.From) })
		for i := range runs {
			runs[i].reach = max(runs[i].target.To, runs[max(i-1, 0)].reach)
		}
	}
	return x
}

// callOf names a call of the process that has sent a message.
func (a *Audit) callOf(producer api.NodeID, message, send int64) Call {
	return Call{Producer: producer, Life: a.sender(producer, message).life, Send: send}
}

// RunningCall names a call of a producer's latest process.
func (a *Audit) RunningCall(producer api.NodeID, send int64) Call {
	return a.callOf(producer, math.MaxInt64, send)
}

// InRequest names the records of a batch in a message. now is an audit of the time of its journey.
func (x *Index) InRequest(now *Audit, producer api.NodeID, message int64,
	part *api.RequestPart) (calls []Call) {
	if b := now.makerBatch(message, part.TP); b != nil {
		for _, origin := range b.Origins {
			calls = append(calls, x.At(b.Source, origin))
		}
		return calls
	}
	for _, send := range part.Sends {
		calls = append(calls, x.audit.callOf(producer, message, send))
	}
	return calls
}

// source is a way in which a record can have got to its place. write is nil if no producer sent it.
type source struct {
	Place
	Origin
	write *Write
}

// sources follows a record back through its copies. There are several only where two mirrored
// clusters have each used one offset in epochs of the same number.
func (x *Index) sources(at Place, o Origin, passed []*copyRun) (list []source) {
	t := term{Place: at, epoch: o.Epoch}
	writes, runs := x.writes[t], x.copies[t]
	i := sort.Search(len(writes), func(i int) bool { return writes[i].From > o.Offset })
	for i--; i >= 0 && o.Offset < writes[i].To; i-- {
		list = append(list, source{Place: at, Origin: o, write: writes[i]})
	}
	i = sort.Search(len(runs), func(i int) bool { return runs[i].target.From > o.Offset })
	for i--; i >= 0 && o.Offset < runs[i].reach; i-- {
		run := runs[i]
		// MirrorMaker's runs lead to ever earlier records, but a mirror may have been reversed.
		if o.Offset < run.target.To && !slices.Contains(passed, run.copyRun) {
			from := Origin{Offset: run.source.From + o.Offset - run.target.From,
				Epoch: run.source.Epoch}
			way := passed
			if !run.route.translates {
				way = append(slices.Clip(passed), run.copyRun)
			}
			list = append(list, x.sources(run.route.source, from, way)...)
		}
	}
	if list == nil {
		return []source{{Place: at, Origin: o}}
	}
	return list
}

func (x *Index) callAt(s source) Call {
	if w := s.write; w != nil {
		return w.callAt(s.Offset)
	}
	return Call{Producer: api.Controller(s.Cluster), Log: s.TP, Offset: s.Offset, Epoch: s.Epoch}
}

// InLog names a record of a batch that a cluster has stored.
func (x *Index) InLog(at Place, b *record.Batch, r *record.Record) Call {
	o := Origin{Offset: r.Offset, Epoch: b.LeaderEpoch}
	list := x.sources(at, o, nil)
	for _, s := range list {
		switch {
		case s.write == nil:
			return x.callAt(s)
		case b.Control():
		case len(list) == 1 || s.write.has(s.Offset, r):
			return x.callAt(s)
		}
	}
	return x.callAt(source{Place: at, Origin: o})
}

func (w *Write) callAt(offset int64) Call {
	return Call{Producer: w.process.producer, Life: w.process.life, Send: w.Sends[offset-w.From]}
}

func (w *Write) has(offset int64, r *record.Record) bool {
	own := &decode(w.Data)[offset-w.From]
	return own.Timestamp == r.Timestamp && contentOf(own) == contentOf(r)
}

// At names a record that is not at hand. With log.UndefinedEpoch, that is the latest at its offset.
func (x *Index) At(at Place, o Origin) Call { return x.callAt(x.sourceAt(at, o)) }

func (x *Index) sourceAt(at Place, o Origin) source {
	for _, epoch := range slices.Backward(x.epochs[at]) {
		if o.Epoch != log.UndefinedEpoch && o.Epoch != epoch {
			continue
		}
		if s := x.sources(at, Origin{Offset: o.Offset, Epoch: epoch}, nil)[0]; s.write != nil {
			return s
		}
	}
	return x.sources(at, o, nil)[0]
}

// Damaged names a record of some damage.
func (x *Index) Damaged(d *Damage, r Record) Call {
	if r.call != nil {
		return *r.call
	}
	at, o := Place{Cluster: d.Cluster, TP: d.TP}, Origin{Offset: r.Offset, Epoch: r.Epoch}
	if d.Cause.Reason == failover {
		at.Cluster = d.Cause.Broker.Cluster()
	}
	s := x.sourceAt(at, o)
	for _, m := range x.audit.mirrors { // a copy can skip what it has never had
		if s.write == nil && m.Topic == d.Topic && m.Target == at.Cluster {
			if other := x.sourceAt(Place{Cluster: m.Source, TP: d.TP}, o); other.write != nil {
				s = other
			}
		}
	}
	return x.callAt(s)
}

// Related names the record that explains one of some damage, if there is one.
func (x *Index) Related(d *Damage, r Record) (c Call, exists bool) {
	at := cmp.Or(r.other, &position{Place: Place{Cluster: d.Cluster, TP: d.TP}, Offset: r.Related})
	return x.At(at.Place, Origin{Offset: at.Offset, Epoch: log.UndefinedEpoch}), at.Offset >= 0
}

// InRun names all records of a run.
func (x *Index) InRun(run *Run) (calls []Call) {
	d := Damage{Cluster: run.Cluster, TP: run.TP}
	if run.Kind == Lost {
		d.Cluster = run.Origin
	}
	for _, r := range run.Records {
		calls = append(calls, x.Damaged(&d, r))
	}
	for offset := run.From; run.Records == nil && offset < run.To; offset++ {
		calls = append(calls, x.Damaged(&d, Record{Offset: offset, Epoch: run.Epoch}))
	}
	return calls
}
