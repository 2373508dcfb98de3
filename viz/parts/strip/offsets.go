package strip

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// Layout is the logs at one stop.
type Layout struct {
	In     *view.Input
	Logs   []*Log
	Lo, Hi int64
	// Bound reports whether the screen marks something just before an offset.
	Bound func(o int64) bool
	// Keep holds the offsets that deserve a cell of their own.
	Keep map[int64]bool
	// AlsoNamed holds offsets that are sized like those of the subject.
	AlsoNamed map[int64]bool
	// Notes are what the screen would like to write in cells.
	Notes []string
	// CloseUp ends the axis after the last record of the subject.
	CloseUp bool
}

// Offsets is what the stop asks of the axis.
func (y Layout) Offsets() stage.Offsets {
	cue := &y.In.Cue
	o := stage.Offsets{From: y.Lo, End: y.Hi, To: y.end(), Notes: y.Notes, IsCloseUp: y.CloseUp,
		HasSubject: !cue.Subject.HasAll(), IsBare: y.In.Bare,
		IsLarge: slices.Contains(cue.Scene.Large, "records")}
	for _, s := range cue.Subjects {
		if s.Kind == view.SubjectKey {
			o.Keys = append(o.Keys, s.Name)
		}
	}
	worded := func(r *view.Record) stage.Worded {
		return stage.Worded{Offset: r.Offset, Key: r.Key, Value: r.Value}
	}
	var earlier []int64
	for _, l := range y.Logs {
		o.Ends, earlier = append(o.Ends, l.After.EndOffset), append(earlier, y.earlierEnd(l))
		for i, r := range l.Has {
			if l == y.Logs[0] || !Same(r, y.Logs[0].Has.At(r.Offset)) {
				o.Records = append(o.Records, worded(r))
			}
			isFocus := cue.Focus.Kind == view.SelectRecord && cue.Focus.ID == r.Offset
			if i >= len(l.Has)-stage.TailKept || isFocus {
				o.Newest = append(o.Newest, worded(r))
			}
		}
	}
	for offset := o.To; offset >= y.Lo; offset-- {
		isBound := y.Bound(offset)
		if isBound && offset <= y.Hi {
			o.Bounds = append(o.Bounds, offset)
		}
		if weight := y.weight(offset, earlier, isBound); weight > 0 && offset > y.Lo {
			o.Cuts = append(o.Cuts, stage.Cut{Offset: offset, Weight: weight})
		}
	}
	if o.HasSubject {
		y.eachNamed(func(r *view.Record) { o.Named = append(o.Named, y.named(r)) })
	}
	return o
}

// named adds to a record the words that stand for it, and those of its gap.
func (y *Layout) named(r *view.Record) stage.Worded {
	w := stage.Worded{Offset: r.Offset, Key: r.Key, Value: r.Value}
	sign, _ := logview.Sign(y.In.Theme, logview.Kind(r.Kind))
	if sign != "" {
		w.Signs = []string{sign}
	} else if r.Kind == view.KindTombstone && y.CloseUp {
		w.Signs = []string{y.In.Say("cell.tombstone")}
	}
	lacked := slices.ContainsFunc(y.Logs, func(l *Log) bool { return l.Has.At(r.Offset) == nil })
	if r.Kind == view.KindTombstone || sign != "" && lacked {
		w.Gap = []string{y.In.Say("cell.missed"), y.In.Say("cell.tombstone")}
	}
	return w
}

// eachNamed visits the subject's records that the logs have or have had, some of them repeatedly.
func (y *Layout) eachNamed(visit func(*view.Record)) {
	in, first, hi := y.In, y.Logs[0], y.end()
	add := func(r *view.Record) {
		isNamed := in.Cue.About(first.Topic, first.Part, r) || y.AlsoNamed[r.Offset]
		if y.Lo <= r.Offset && r.Offset < hi && isNamed {
			visit(r)
		}
	}
	for _, l := range y.Logs {
		for _, r := range l.Has {
			add(r)
		}
	}
	for i := 0; in.Copies != nil && i < len(in.Copies.Held); i++ {
		held := &in.Copies.Held[i]
		if held.Topic == first.Topic && held.Part == first.Part &&
			held.Node.Cluster() == first.Node.Cluster() {
			add(&held.Record)
		}
	}
	partition := subject.Partition{Topic: first.Topic, Index: first.Part}
	for offset := y.Lo; offset < hi; offset++ {
		if in.Cue.Subject.HasOffset(partition, offset) {
			visit(&view.Record{Offset: offset})
		}
	}
}

// end is the highest log end offset on the way to the stop.
func (y *Layout) end() int64 {
	cue, first, end := &y.In.Cue, y.Logs[0], y.Hi
	for _, l := range y.Logs {
		end = max(end, y.earlierEnd(l))
	}
	for i := range cue.Actions {
		a := &cue.Actions[i]
		writesPartition := a.Kind == view.Wrote && a.Topic == first.Topic && a.Part == first.Part
		if writesPartition && a.Step > cue.From && a.Step <= cue.To {
			end = max(end, a.Last+1)
		}
	}
	return end
}

// earlierEnd is where a log ended at the previous stop.
func (y *Layout) earlierEnd(l *Log) int64 {
	if w := y.In.Cue.Start; w != nil {
		if earlier := cluster.Log(w, l.Node, l.Topic, l.Part); earlier != nil {
			return earlier.EndOffset
		}
	}
	return 0
}

// weight is how much the boundary before an offset matters. earlier has the earlierEnd of each log.
func (y *Layout) weight(o int64, earlier []int64, isBound bool) stage.Weight {
	weight, cue, first := stage.Weight(0), &y.In.Cue, y.Logs[0]
	raise := func(to stage.Weight, when bool) {
		if when {
			weight = max(weight, to)
		}
	}
	raise(stage.CutFocus, cue.Focus.Kind == view.SelectRecord &&
		cue.Focus.Topic == first.Topic &&
		(o == cue.Focus.ID || o == cue.Focus.ID+1))
	raise(stage.CutFocus, cue.Keep.Has(o-1) || cue.Keep.Has(o))
	raise(stage.CutRecent, o >= y.Hi-stage.TailKept || y.Hi-y.Lo < stage.LongLog)
	raise(stage.CutMark, isBound)
	raise(stage.CutDifference, y.Keep[o-1] || y.Keep[o])
	raise(stage.CutNamed, y.In.Bare && (y.Keep[o-1] || y.Keep[o]))
	for i, l := range y.Logs {
		left, right := l.Has.At(o-1), l.Has.At(o)
		raise(stage.CutEnd, o == l.After.EndOffset)
		raise(stage.CutEarlierEnd, o == earlier[i])
		raise(stage.CutMark, o == l.After.HW || o == l.After.LastStableOffset())
		raise(stage.CutDifference, Same(left, first.Has.At(o-1)) != Same(right, first.Has.At(o)))
		for _, r := range [2]*view.Record{left, right} {
			raise(stage.CutControl, r != nil && r.Kind != view.KindValue)
			raise(stage.CutMark, r != nil && r.Kind == view.KindReset)
			raise(stage.CutEnd, r != nil && r.Kind != view.KindValue && r.Offset >= earlier[i])
			raise(stage.CutNamed, r != nil && cue.Names(view.SubjectKey, r.Key))
		}
	}
	return weight
}
