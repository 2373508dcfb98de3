package stepper

import (
	"fmt"
	"strings"

	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
	"highwater/viz/words/turns"
)

// NewTable opens a history on its table of fates, with its last picture. Such a stepper has no
// told turns, so that the table need not wait for them. read is the table if it has been read
// already, or else nil.
func NewTable(texts *i18n.Texts, head player.Playhead, read *turns.Fates) *Stepper {
	steps := turns.RangeAt(head.Run, &player.Figure{}, head.Beat)
	steps.Fates = read
	return unread(texts, head, steps).Table()
}

// Table is NewTable for the same range.
func (s *Stepper) Table() *Stepper {
	s = s.Root()
	table := unread(s.texts, s.Head, s.steps)
	table.isTable, table.steps.Follow = true, ""
	table.Toggle(stepview.Records)
	return table
}

// IsTable reports whether the stepper shows only the table of fates, as one from NewTable does. The
// stepper may be nil.
func (s *Stepper) IsTable() bool { return s != nil && s.isTable }

// Following returns a stepper for the same range that follows the named record. With an empty name,
// the stepper tells the range's first question.
func (s *Stepper) Following(name string) *Stepper {
	s = s.Root()
	steps := s.steps
	steps.Follow = name
	return open(s.texts, s.Head, steps)
}

// IsEntered reports whether the reader has gone past the start, or has chosen what the steps tell.
func (s *Stepper) IsEntered() bool { return s.at > 0 || s.Parent != nil || s.Followed() != "" }

// Followed names the record that the reader has chosen, or is empty.
func (s *Stepper) Followed() string { return s.Root().steps.Follow }

// nameFollowed replaces the exact name of the followed record, which begins with @, by its key and
// value, if those identify the record too.
func (s *Stepper) nameFollowed() {
	f := s.steps.Fates
	if strings.HasPrefix(s.steps.Follow, "@") && s.told.Followed != nil {
		s.steps.Follow = f.Name(f.Row(s.told.Followed.ID))
	}
}

// readFates reads the table of fates, or begins to. It does nothing if the table has been read, or
// if a reading is under way.
func (s *Stepper) readFates() {
	if texts, r, steps := s.texts, s.Head.Run, s.steps; steps.Fates == nil && s.reading == nil {
		s.begin(func(read *reading, goOn func(int) bool) {
			read.fates = turns.ReadFates(texts, r, steps, goOn)
		})
	}
}

// Fates waits for the table of fates.
func (s *Stepper) Fates() *turns.Fates {
	s.Finish()
	s.readFates()
	s.Finish()
	return s.steps.Fates
}

// ShowRows opens the table of fates at a row.
func (s *Stepper) ShowRows(first int) {
	s.firstRow = first
	if s.sheet != stepview.Records {
		s.Toggle(stepview.Records)
	}
}

// addRecords gives a view the table of fates, and lets the reader press the latest records of every
// log to follow them. A "What if" gets neither, because it has its own question.
func (w writer) addRecords(v *stepview.View) {
	const latestMax = 12
	if w.told == nil && !w.isTable || w.Parent != nil {
		return
	}
	sheet := stepview.Fates{First: w.firstRow, IsHome: w.isTable}
	if w.sheet == stepview.Records && w.IsReading() {
		sheet.Progress = w.in.Say("steps.reading", "n", w.reading.percent)
	} else if w.sheet == stepview.Records {
		sheet.Table = w.steps.Fates.View(w.in.Lang)
	}
	v.SetFates(sheet)
	v.Follow = []ui.Say{}
	if w.steps.Follow != "" {
		v.Follow = []ui.Say{{Line: "steps record=0", Name: w.in.Say("steps.unfollow")}}
	}
	if w.isTable {
		return
	}
	p := w.current()
	for b := range p.After.AllBrokers() {
		for _, r := range b.Replicas {
			part := p.After.PartName(r.Topic, r.Part)
			for _, record := range w.told.Question.RecordsIn(p.After, b.ID, r.TP(),
				r.Log.EndOffset-latestMax, r.Log.EndOffset) {
				v.Pressable = append(v.Pressable, stepview.Pressable{
					Mark: stepview.Mark{Node: w.node(p, b.ID), Partition: part,
						Name: subject.OffsetName(record.Offset)},
					Say: ui.Say{Line: fmt.Sprintf("steps follow=%s/%s/%d", b.ID, part,
						record.Offset),
						Name: w.in.Say("steps.follow-offset", "n", record.Offset)}})
			}
		}
	}
}
