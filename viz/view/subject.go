package view

import (
	"slices"

	"highwater/internal/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// About reports whether a record of a partition is drawn with its colour and its labels. In the
// full picture, every record is.
func (c *Cue) About(topic, part int32, r *Record) bool {
	record := subject.Record{Partition: subject.Partition{Topic: topic, Index: part},
		Offset: r.Offset, Key: r.Key, Value: r.Value, ProducerID: -1}
	if r.Txn || r.Kind == KindEmpty {
		record.ProducerID = r.Pid
	}
	return c.Subject.HasRecord(record)
}

// KeyInk returns the colour in which a text names a key, if the key is part of the stop's subject.
func (in *Input) KeyInk(name string) (ink draw.RGBA, ok bool) {
	s := in.Cue.Subject
	if s == nil || in.Overview == nil {
		return ink, false
	}
	_, written := in.Overview.Keys[name]
	ok = s.All && written || slices.ContainsFunc(s.Keys, func(k subject.Key) bool {
		return k.Name == name
	})
	return in.keyTint(name).Edge, ok
}

// keyTint is the colour of a key. In a picture with a subject, few keys have any, so none is
// left neutral for want of colours.
func (in *Input) keyTint(key string) theme.Pair {
	tint := in.Overview.Tint(key)
	if tint < 0 && in.Cue.Subject != nil && !in.Cue.Subject.All {
		tint = subject.Colour(key)
	}
	return in.Theme.Key(tint)
}
