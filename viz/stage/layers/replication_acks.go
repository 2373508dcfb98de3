package layers

import (
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// addAcks writes over the columns what producers know of them.
func (s *partition) addAcks(p *stage.Partition) {
	// A file in bytes has no column for a lost record, and says itself how many it has lost.
	isInBytes := s.isAlone && s.lanes != nil && !isOnOffsets(s.lanes[0].files.Form())
	if !s.hasAcks() && !s.hasLosses() || isInBytes && !s.in.Cue.Parts.Names(partAcks) {
		return
	}
	row := stage.Row{Name: partAcks, Shape: stage.Pills, Rank: -1, Keep: stage.KeepChips,
		Named: s.hasLosses(), Title: stage.Text{Forms: []string{s.in.Say("replicas.acks")},
			Tone: stage.Muted}}
	if s.columns == nil {
		p.Rows = append(p.Rows, row)
		return
	}
	list := s.shownPromises()
	if cue := &s.in.Cue; s.hasLosses() && !cue.Question && !cue.HasOutcome && cue.Subject.HasAll() {
		row.Title = stage.Text{Forms: []string{s.in.Say("replicas.lost", "n", len(s.lost))},
			Tone: stage.Bad, IsBold: true}
	}
	for _, c := range s.columns.Cols {
		if latest, ok := promiseIn(list, c); ok {
			row.Marks = append(row.Marks, s.promiseChip(latest))
		}
	}
	if len(list) > 0 {
		p.Rows = append(p.Rows, row)
	}
}

func (s *partition) promiseChip(p promise) stage.Chip {
	tone, sign, say := stage.Traffic, "✓", "replicas.acked"
	switch p.fate {
	case waits:
		tone, sign, say = stage.Waiting, "?", "replicas.waits"
	case broken:
		tone, sign, say = stage.Bad, "✗", "replicas.broken"
	}
	tip := s.in.Say(say, "key", p.key, "offset", p.offset)
	return stage.Chip{Offset: p.offset, Tone: tone,
		Labels: []string{strings.TrimSpace(sign + " " + p.key), sign},
		Tag: stage.Tag{ID: fmt.Sprint("ack ", p.offset), Say: strings.ReplaceAll(tip, "`", ""),
			Tip: tip, Names: subject.AnyResponse}}
}

// promise is what a producer knows of a record: it is written at this offset, or it waits for word.
type promise struct {
	offset int64
	key    string
	fate   fate
}

type fate uint8

const (
	waits fate = iota
	confirmed
	broken // lost
)

// promises are what producers have been told, and what they wait for.
func (s *partition) promises() []promise {
	var out []promise
	lost := slices.Clone(s.lost)
	for i := range s.copies.Acks {
		a := &s.copies.Acks[i]
		if a.Step > s.in.Step.N || a.Topic != s.topic || a.Part != s.part {
			continue
		}
		// A lost record is listed as such. Its key may be shortened.
		if j := slices.IndexFunc(lost, func(p promise) bool {
			return p.offset == a.Offset && strings.HasPrefix(a.Key, strings.TrimSuffix(p.key, "…"))
		}); j >= 0 {
			lost = slices.Delete(lost, j, j+1)
			continue
		}
		out = append(out, promise{offset: a.Offset, key: a.Key, fate: confirmed})
	}
	if l := s.leading(); l != nil {
		out = append(out, s.waiting(l)...)
	}
	return out
}

// waiting are the records in the leader's log whose producers have no answer yet.
func (s *partition) waiting(l *lane) []promise {
	var out []promise
	for i := range s.in.Overview.Deliveries.Batches {
		b := &s.in.Overview.Deliveries.Batches[i]
		if b.Made > s.in.Step.N || b.Ended != 0 && b.Ended <= s.in.Step.N || b.Topic != s.topic ||
			b.Part != s.part {
			continue
		}
		for _, o := range view.PlacesOf(l.After, b.Heads) {
			for j := range b.Records {
				out = append(out, promise{o + int64(j), b.Records[j].Key, waits})
			}
		}
	}
	return out
}

// shownPromises are the promises about the subject, and the lost records.
func (s *partition) shownPromises() []promise {
	list := slices.DeleteFunc(s.promises(), func(p promise) bool {
		held := s.copies.Last(s.topic, s.part, p.offset, s.in.Step.N)
		return !s.hasAcks() || held == nil || !s.in.Cue.About(s.topic, s.part, &held.Record)
	})
	if s.in.Cue.Question || !s.hasLosses() {
		return list
	}
	return append(list, s.lost...)
}

// hasAcks reports whether the picture has what producers were told. Unasked, it does only if a
// producer sends without waiting for the result.
func (s *partition) hasAcks() bool {
	return s.in.Cue.Parts.ShowsIf(partAcks, s.in.Overview.Deliveries.Told())
}

// hasLosses reports whether the row of acknowledgements has lost records to show.
func (s *partition) hasLosses() bool {
	return len(s.lost) > 0 && (s.in.Cue.HasOutcome || s.in.Cue.Parts.Shows(partAcks))
}

// lostRecords lists the records that the cluster has lost. Those that reached no log have no
// offset.
func (s *partition) lostRecords() (list []promise) {
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		for _, r := range run.Records {
			if run.Cluster == s.at {
				key, _ := r.Whole()
				list = append(list, promise{offset: r.Offset, key: key, fate: broken})
			}
		}
	}
	return list
}

// promiseIn returns the latest promise in a column. In a folded column it stands for all that share
// its fate.
func promiseIn(list []promise, c stage.Column) (latest promise, ok bool) {
	var counts [broken + 1]int
	for _, p := range list {
		if c.From <= p.offset && p.offset < c.To {
			latest, ok = p, true
			counts[p.fate]++
		}
	}
	if n := counts[latest.fate]; n > 1 && !c.Single() {
		latest.key = view.Times(n)
	}
	return latest, ok
}
