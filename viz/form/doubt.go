package form

import (
	"slices"

	"highwater/explain/delivery"
	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// faults begins with the gravest.
var faults = []string{NoteWrongCase, NoteRejectedName, NoteRejectedValue, NoteLoop,
	NoteMayLoop, NoteWrongWorker, NotePolicies}

// fault is the kind of the note that says why the config cannot work, or "".
func (s Setup) fault() string {
	for _, kind := range faults {
		if _, ok := s.notes[kind]; ok {
			return kind
		}
	}
	return ""
}

// CannotWork reports whether the answer is a fault of the config.
func (s Setup) CannotWork() bool {
	producer, isProducer := s.Values.(Producer)
	return s.fault() != "" || isProducer && producer.CannotWork()
}

// faulty puts the fault into the headline, and promises nothing.
func (s Setup) faulty(a *Answer, lang amount.Lang) *Answer {
	note := Note{Kind: s.fault(), Names: s.notes[s.fault()]}
	out := &Answer{Title: a.Title, Headline: forecast.Say("box.fault." + note.Kind).In(lang),
		Explanation: note.In(lang), Warnings: a.Warnings, Remarks: a.Remarks, Fields: a.Fields,
		Basis: forecast.Say("box.basis.unchecked").In(lang)}
	if note.Kind == NotePolicies { // the records are still copied
		out.Parts = a.Parts
	}
	for i, f := range out.Fields {
		if slices.Contains(note.Names, f.Name) {
			out.Fields[i].Advanced = false
			out.Decides = f.Name
		}
	}
	return out
}

// deciding names the fields on which the headline of some values rests.
func deciding(values Values) []string {
	switch v := values.(type) {
	case Producer:
		return v.Deciding()
	case TopicValues:
		return v.topic.Deciding()
	case MirrorValues:
		return []string{drill.SyncGroups, drill.Policy}
	}
	return []string{delivery.Replicas, delivery.MinISR, "offsets.topic.replication.factor"}
}

// withheld replaces an answer that would rest on a default in place of an unreadable value. If only
// a producer's further verdicts may rest on one, their calm ones are left out.
func (s Setup) withheld(a *Answer, lang amount.Lang) *Answer {
	unread := s.notes[NoteUnread]
	if len(unread) == 0 {
		return a
	}
	names := append(deciding(s.Values), a.Decides)
	i := slices.IndexFunc(a.Fields, func(f Field) bool {
		return slices.Contains(unread, f.Name) && slices.Contains(names, f.Name)
	})
	if i < 0 {
		_, isProducer := s.Values.(Producer)
		if isProducer && slices.ContainsFunc(a.Parts, func(p Part) bool { return p.Tone == Bad }) {
			a.Parts = slices.DeleteFunc(a.Parts, func(p Part) bool { return p.Tone != Bad })
		}
		return a
	}
	f := &a.Fields[i]
	f.Value, f.SourceLabel = "", ""
	return &Answer{Title: a.Title, Headline: forecast.Say("box.needs", "name", f.Name).In(lang),
		Warnings: a.Warnings, Remarks: a.Remarks, Fields: a.Fields, Decides: f.Name}
}
