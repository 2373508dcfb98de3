package turns

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/answer"
	"highwater/viz/words/fates"
)

// Fates is the table of fates at the end of a range. It is also the list of the records that can be
// followed there. Its facts never change, so the questions about one range share it.
type Fates struct {
	*fate.Table
	// Sections have only a scene's own records, if the range is a scene's.
	Sections []fate.Section

	run   *player.Run
	last  int
	texts *i18n.Texts
	isOwn func(*fate.Row) bool // nil for all
	views map[i18n.Lang]*fateview.Table
}

// isHistory reports whether a run is one of commands alone.
func isHistory(r *player.Run) bool {
	return r.Lesson.History != nil || len(r.Stops) == 0 && !r.Live()
}

// percentOf turns a report of progress in percent into one of the time reached. goOn may be nil.
func percentOf(from, to api.Time, goOn func(percent int) bool) func(api.Time) bool {
	return func(at api.Time) bool {
		return goOn == nil || goOn(min(int(100*max(at-from, 0)/max(to-from, 1)), 100))
	}
}

// passes turns the progress of several passes into that of them all.
type passes struct {
	count, done, percent int
	report               func(percent int) bool // may be nil
}

func (p *passes) goOn(percent int) bool {
	if percent < p.percent {
		p.done = min(p.done+1, p.count-1)
	}
	p.percent = percent
	return p.report == nil || p.report((100*p.done+percent)/p.count)
}

// ReadFates plays a run again up to the end of a range. goOn is as in Tell.
func ReadFates(texts *i18n.Texts, r *player.Run, steps Range, goOn func(percent int) bool) *Fates {
	reached := percentOf(api.Start, r.TimeAfter(steps.Last), goOn)
	f := &Fates{Table: fate.Read(r.Timeline, 1, steps.Last, reached), run: r,
		last:  steps.Last,
		texts: r.Reworded(texts), views: map[i18n.Lang]*fateview.Table{}}
	switch {
	case f.Table == nil:
		return nil
	case !isHistory(r) && !r.Live() && !r.Forked && !steps.IsWhole:
		f.isOwn = f.ownRecords(steps)
	}
	f.Sections = f.Table.Sections(f.isOwn)
	return f
}

// ownRecords accepts what a scene's cast and subject have, and what was not gone before it began.
func (f *Fates) ownRecords(steps Range) func(*fate.Row) bool {
	stop := stopAt(f.run, steps.Last)
	scene, about := f.run.SceneAt(stop), f.run.SceneSubject(stop, f.World)
	before := fate.NewLedger(fate.NewWalker(f.World), f.run.World(min(scene.From, steps.Last)))
	return func(row *fate.Row) bool {
		return scene.Cast.Topics.Allows(f.TopicName(row.Partition.Topic)) &&
			(row.Step > scene.From || before.Row(row.ID) != nil) &&
			about.HasRecord(row.Record.Record)
	}
}

func (f *Fates) words(lang i18n.Lang) fates.Words {
	return fates.Words{Table: f.Table, Texts: f.texts, Lang: lang}
}

// Answer is that of a history. It is empty for a scene or a game, which has its own words.
func (f *Fates) Answer(lang i18n.Lang) []answer.Finding {
	if f.isOwn != nil || f.run.IsMachine() {
		return nil
	}
	return answer.Run{Words: f.words(lang), Timeline: f.run.Timeline, Last: f.last}.Findings()
}

// Differences say where such a history would go otherwise in Kafka.
func (f *Fates) Differences(lang i18n.Lang) []fateview.Note {
	if f.isOwn != nil || f.run.IsMachine() {
		return nil
	}
	return append(f.words(lang).Differences(), f.words(lang).ShortcutNotes()...)
}

// View is the table in words. It must not be changed.
func (f *Fates) View(lang i18n.Lang) *fateview.Table {
	if f.views[lang] == nil {
		differences := f.Differences(lang)
		f.views[lang] = f.words(lang).View(f.Sections)
		// What makes the whole table another than Kafka's comes first, and a mere shortcut last.
		first := max(len(differences)-len(f.Shortcuts), 0)
		notes := slices.Clone(differences[:first])
		for _, finding := range f.Answer(lang) {
			notes = append(notes, finding.Note())
		}
		for i, note := range differences[first:] {
			if s := f.Shortcuts[i]; s == fate.MirrorPrototype || s == fate.Coordinated {
				notes = slices.Insert(notes, 0, note)
			} else {
				notes = append(notes, note)
			}
		}
		f.views[lang].Notes = notes
	}
	return f.views[lang]
}

// NameOfRow names the first record of a row of the View, counted from 1, or is empty.
func (f *Fates) NameOfRow(n int) string {
	for _, s := range f.Sections {
		if 1 <= n && n <= len(s.Lines) {
			return f.Name(s.Lines[n-1][0])
		}
		n -= len(s.Lines)
	}
	return ""
}

// unknown is the error for a name that fits no record. It lists some that do.
func (f *Fates) unknown(lang i18n.Lang, name string) error {
	const listed, quotedMax = 5, 40
	var known []string
	for n := 1; n <= listed && f.NameOfRow(n) != ""; n++ {
		known = append(known, f.NameOfRow(n))
	}
	key := "turn.unknown-record"
	if known == nil {
		key += "-none"
	}
	return errors.New(f.texts.Say(lang, key, "record", fmt.Sprintf("%.*q", quotedMax, name),
		"list", strings.Join(known, ", ")))
}
