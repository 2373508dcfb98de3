package lesson

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/producer"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// savedRecords stands for them in the text of a case with saves=.
const savedRecords = "@"

// takeRescues moves the cases with saves= out of the account.
func (g *Game) takeRescues(rowNames []string, isLevel bool) error {
	var lines []outcomeCase
	for _, c := range g.account.cases {
		switch {
		case c.saves == "":
			lines = append(lines, c)
		case g.Worlds == nil && !isLevel || !slices.Contains(rowNames, c.saves):
			return fmt.Errorf("outcome %s: saves=%s needs worlds=, and a row of that name in card=",
				g.account.name, c.saves)
		default:
			g.rescues = append(g.rescues, c)
		}
	}
	g.account.cases = lines
	return nil
}

// Rescue tells how w, the world at the end of a timeline, has avoided a harm that a row counts by a
// fact in another world. It has no text while no case with saves= holds. A case with a note also
// waits until consumers can read the saved records, and their producer has its OK.
func (g *Game) Rescue(row int, fact string, harmed, w *world.World, tl *trace.Timeline,
	lang string) subject.Rescue {
	alsoHarmed := countedRecords(w, fact)
	saved := slices.DeleteFunc(countedRecords(harmed, fact),
		func(r subject.RecordName) bool { return slices.Contains(alsoHarmed, r) })
	areThere := len(saved) > 0 && areReadable(w, saved) && !isAnyPending(w, saved)
	possible := outcome{since: g.account.since}
	for _, c := range g.rescues {
		lacksNames := len(saved) == 0 && strings.Contains(c.text.In(lang), savedRecords)
		if c.saves == g.rows[row].name && (c.note == Say{} || areThere) && !lacksNames {
			possible.cases = append(possible.cases, c)
		}
	}
	history := timelinePrefix{tl, tl.Len()}
	told, c := possible.withCase("", w, history, lang)
	rescue := subject.Rescue{Row: g.rows[row].name, Badge: told.Note}
	rescue.IsAwaited = told.Text == "" && slices.ContainsFunc(g.rescues,
		func(c outcomeCase) bool { return c.saves == g.rows[row].name })
	rescue.Text = strings.ReplaceAll(told.Text, savedRecords, recordNames(saved))
	// It stays empty if the reader has removed what one of its facts is about.
	rescue.Because, _ = facts(w, history, c.because.In(lang), lang)
	if rescue.Badge != "" {
		rescue.Records = saved
	}
	return rescue
}

func recordNames(records []subject.RecordName) string {
	var names []string
	for _, r := range records {
		if r.Value == "" {
			names = append(names, clip(r.Key))
		} else {
			names = append(names, clip(r.Value))
		}
	}
	return valuesFact(names).words("")
}

// areReadable reports whether the leaders of the site that takes the writes serve some records.
func areReadable(w *world.World, records []subject.RecordName) bool {
	missing := slices.Clone(records)
	find := func(r *record.Record) bool {
		missing = slices.DeleteFunc(missing, func(m subject.RecordName) bool {
			return string(r.Key) == m.Key && (m.Value == "" || string(r.Value) == m.Value)
		})
		return len(missing) > 0
	}
	site := &w.Clusters[max(w.WritingSite(), 0)]
	for t, topic := range site.Image().Topics {
		for p, partition := range topic.Parts {
			leader := site.LeaderReplica(int32(t), int32(p))
			if leader != nil && w.Broker(partition.Leader).Up && !topic.Internal() {
				world.Poll(leader.Log, true, leader.Log.LogStart, find)
			}
		}
	}
	return len(missing) == 0
}

// isAnyPending reports whether a producer still waits for the OK of one of some records.
func isAnyPending(w *world.World, records []subject.RecordName) bool {
	for i := range w.Producers {
		client := &w.Producers[i].Client
		for _, batch := range client.Batches {
			if batch.Final != producer.Pending || client.Closed {
				continue
			}
			for _, sent := range batch.Records {
				name := subject.RecordName{Key: string(sent.Record.Key),
					Value: string(sent.Record.Value)}
				if slices.Contains(records, name) {
					return true
				}
			}
		}
	}
	return false
}

// countedRecords lists what a fact counts, as far as that is known. A key stands for its newest
// record.
func countedRecords(w *world.World, fact string) (records []subject.RecordName) {
	v, err := find(w, nil, fact)
	if err != nil {
		return nil // there is no such fact, or it is one of a history
	}
	for _, r := range v.keys {
		key, _ := r.Whole()
		records = append(records, subject.RecordName{Key: key})
	}
	who, kind, _ := strings.Cut(fact, ".")
	if countsDamage := who == "total" || who == "sites"; !countsDamage {
		return records
	}
	for _, d := range w.Damage() {
		if string(d.Kind) != kind {
			continue
		}
		for _, r := range d.Records {
			var named subject.RecordName
			named.Key, named.Value = r.Whole()
			if !slices.Contains(records, named) {
				records = append(records, named)
			}
		}
	}
	return records
}
