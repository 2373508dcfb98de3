package view

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/text/cast"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// About reports whether a record of a partition is drawn with its colour and its labels. In the
// full picture, every record is.
func (c *Cue) About(topic, part int32, r *Record) bool {
	return c.Subject.HasRecord(inSubject(topic, part, r))
}

// Dims reports whether a record is not what this stop is about.
func (c *Cue) Dims(topic, part int32, r *Record) bool {
	return !c.Spotlight.HasRecord(inSubject(topic, part, r))
}

func inSubject(topic, part int32, r *Record) subject.Record {
	record := subject.Record{Partition: subject.Partition{Topic: topic, Index: part},
		Offset: r.Offset, Key: r.Key, Value: r.Value, ProducerID: -1}
	if r.Txn || r.Kind == KindEmpty {
		record.ProducerID = r.Pid
	}
	return record
}

// KeyInk returns the colour of a code span such as alice or alice=100, if that key is a customer
// or part of the stop's subject.
func (in *Input) KeyInk(span string) (ink draw.RGBA, ok bool) {
	s := in.Cue.Subject
	name, _, _ := strings.Cut(span, "=")
	if colour, isCustomer := cast.Colour(name); isCustomer {
		return in.Theme.Key(colour).Edge, true
	}
	if s == nil || in.Overview == nil || in.Mirrors != nil { // there, a colour may mean a site
		return ink, false
	}
	ok = slices.ContainsFunc(s.Keys, func(k subject.Key) bool { return k.Name == name })
	if _, written := in.Overview.Keys[name]; written && !ok {
		for r := range cluster.Replicas(in.After) {
			from := max(r.Log.EndOffset-keySearchMax, 0)
			in.Cache.EachIn(r.Log, from, r.Log.EndOffset, func(record *Record) {
				ok = ok || record.Key == name && in.Cue.About(r.Topic, r.Part, record)
			})
		}
	}
	return in.keyTint(name).Edge, ok
}

// keySearchMax is how many of a log's newest records KeyInk looks at.
const keySearchMax = 64

// keyTint is the colour of a key. In a picture with a subject, few keys have any, so none is
// left neutral for want of colours.
func (in *Input) keyTint(key string) theme.Pair {
	if s := in.Cue.Subject; !s.HasAll() && s.OneHue && subject.Series(key) != key &&
		!slices.Contains(in.Overview.Renamed, key) {
		series := max(slices.Index(in.Overview.series, subject.Series(key)), 0)
		return in.Theme.Key(subject.FirstShared + series)
	}
	tint := in.Overview.Tint(key)
	if tint < 0 && !in.Cue.Subject.HasAll() {
		tint = subject.Colour(key)
	}
	return in.Theme.Key(tint)
}
