package form

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"highwater/explain/forecast"
	"highwater/text/amount"
)

// Besides values, a command or a link has lists of names: pasted:A/B, inherited:C, note.others:D.
const (
	notePrefix    = "note."
	nameSeparator = "/"
	nameLetters   = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
	// noNames stands for an empty list, which a command cannot have.
	noNames = "-"
)

// remarks are the kinds of notes that cast no doubt on an answer.
var remarks = []string{NoteOthers, NoteSkipped, NoteOverridden}

// settled are the kinds of notes that hold only until their fields get new values.
var settled = []string{NoteUnread, NoteConflict, NotePicked, NoteFallbacks, NoteWrongCase,
	NoteRejectedName, NoteRejectedValue, NoteLoop, NoteMayLoop}

// Setup is some values, with where each came from and the notes on their pastes. It holds no pasted
// text, and never changes.
type Setup struct {
	Values Values
	// sources lacks the fields that were typed or never set. notes has the names by kind.
	sources map[string]Source
	notes   map[string][]string
}

// Listed is the paste as Setup.With takes it.
func (p Paste) Listed() []forecast.Entry {
	all := slices.Concat(p.Deleted, p.Inherited, p.Entries)
	list := func(source Source, entries []forecast.Entry) {
		var names []string
		for _, e := range entries {
			names = append(names, e.Name)
		}
		if names != nil {
			all = append(all, listEntry(string(source), names))
		}
	}
	list(Pasted, p.Entries)
	list(Inherited, p.Inherited)
	for _, note := range p.Notes {
		all = append(all, listEntry(notePrefix+note.Kind, note.Names))
	}
	return all
}

func listEntry(name string, names []string) forecast.Entry {
	return forecast.Entry{Name: name, Text: cmp.Or(strings.Join(names, nameSeparator), noNames)}
}

func namesIn(list string) []string {
	return slices.DeleteFunc(strings.Split(list, nameSeparator), func(name string) bool {
		return name == "" || name == noNames || strings.Trim(name, nameLetters) != ""
	})
}

// With adds typed values, a paste or a link. An error is a *forecast.Error.
func (s Setup) With(entries []forecast.Entry) (Setup, error) {
	next := Setup{sources: map[string]Source{}, notes: map[string][]string{}}
	maps.Copy(next.sources, s.sources)
	maps.Copy(next.notes, s.notes)
	values, sources, notes := sortEntries(entries)
	values = slices.DeleteFunc(values, func(e forecast.Entry) bool {
		return sources[e.Name] == Inherited && s.sources[e.Name] == Pasted
	})
	for _, e := range values {
		delete(next.sources, e.Name)
		next.settle(e.Name)
	}
	for name, source := range sources {
		if next.sources[name] != Pasted {
			next.sources[name] = source
		}
	}
	for _, note := range notes {
		names := slices.Concat(next.notes[note.Kind], note.Names)
		slices.Sort(names)
		next.notes[note.Kind] = slices.Compact(names)
	}
	var err error
	next.Values, err = s.Values.With(values)
	return next, err
}

// sortEntries tells the values from the lists. An unknown list counts as a value, to be refused.
func sortEntries(entries []forecast.Entry) ([]forecast.Entry, map[string]Source, []Note) {
	var values []forecast.Entry
	var notes []Note
	sources := map[string]Source{}
	for _, e := range entries {
		kind, isNote := strings.CutPrefix(e.Name, notePrefix)
		switch source := Source(e.Name); {
		case isNote && forecast.HasText("box.note."+kind):
			notes = append(notes, Note{Kind: kind, Names: namesIn(e.Text)})
		case source == Pasted, source == Inherited:
			for _, name := range namesIn(e.Text) {
				sources[name] = source
			}
		default:
			values = append(values, e)
		}
	}
	return values, sources, notes
}

// settle drops the doubts about the value of a field that has a new one.
func (s Setup) settle(name string) {
	for _, kind := range settled {
		if i := slices.Index(s.notes[kind], name); i >= 0 {
			s.notes[kind] = slices.Delete(slices.Clone(s.notes[kind]), i, i+1)
		}
		if len(s.notes[kind]) == 0 {
			delete(s.notes, kind)
		}
	}
}

// String is the setup for a link. forecast.Entries splits it again.
func (s Setup) String() string {
	entries := s.Values.Entries()
	for _, source := range []Source{Pasted, Inherited} {
		names := slices.DeleteFunc(slices.Sorted(maps.Keys(s.sources)),
			func(name string) bool { return s.sources[name] != source })
		if len(names) > 0 {
			entries = append(entries, listEntry(string(source), names))
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(s.notes)) {
		entries = append(entries, listEntry(notePrefix+kind, s.notes[kind]))
	}
	var pairs []string
	for _, e := range entries {
		pairs = append(pairs, e.Name+":"+e.Text)
	}
	return strings.Join(pairs, ",")
}

// Answer is that of the values, with their sources and the notes.
func (s Setup) Answer(lang amount.Lang) *Answer {
	if _, isTopic := s.Values.(TopicValues); isTopic { // its fields depend on the notes
		return forecastFor(s).Answer(lang)
	}
	return s.annotate(s.Values.Answer(lang), lang)
}

func (s Setup) annotate(a *Answer, lang amount.Lang) *Answer {
	changed := map[string]Source{}
	for _, e := range s.Values.Entries() {
		changed[e.Name] = Typed
	}
	for i := range a.Fields {
		f := &a.Fields[i]
		f.Source = cmp.Or(s.sources[f.Name], changed[f.Name], f.Source, Default)
		f.SourceLabel = forecast.Say("box.source." + string(f.Source)).In(lang)
		f.Advanced = f.Advanced && changed[f.Name] == "" && f.Name != a.Decides &&
			!slices.Contains(s.notes[NoteUnread], f.Name)
	}
	for _, kind := range slices.Sorted(maps.Keys(s.notes)) {
		text := Note{Kind: kind, Names: s.notes[kind]}.In(lang)
		if slices.Contains(remarks, kind) {
			a.Remarks = append(a.Remarks, text)
		} else if kind != s.fault() {
			a.Warnings = append(a.Warnings, text)
		}
	}
	if s.fault() != "" {
		return s.faulty(a, lang)
	}
	return s.withheld(a, lang)
}

// States reports whether the reader has pasted or typed a field's value.
func (s Setup) States(name string) bool {
	isNamed := func(e forecast.Entry) bool { return e.Name == name }
	return s.sources[name] != "" || slices.ContainsFunc(s.Values.Entries(), isNamed)
}

// Unread names the fields that have a default in place of a pasted value.
func (s Setup) Unread() []string { return s.notes[NoteUnread] }

// In words the note.
func (n Note) In(lang amount.Lang) string {
	return forecast.Say("box.note."+n.Kind, "items", strings.Join(n.Names, ", ")).In(lang)
}
