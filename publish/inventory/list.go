package inventory

import (
	"slices"

	"highwater/book/link"
	"highwater/text/brokerids"
	"highwater/viz/app"
)

// List is what an author can name in one figure.
type List struct {
	Stops   []string
	Control string // empty if it has none
	Moves   []string
	// Objects are what a term can point at, and Names what rename can change.
	Objects, Names []string
	// WideOnly are those of both that a phone leaves out. Unseen are the names that only a screen
	// reader is told.
	WideOnly, Unseen []string
	// Suggested is the move that a machine asks for first, and SuggestedOn its object, if any.
	Suggested, SuggestedOn string
	IsMachine              bool
	// Clash is the mistake of a rename that takes the name of something else in the figure.
	Clash string
	// Partial is set by Glance.
	Partial bool

	// Drawn and Brokers are for Find and Term. They are exported so that a cache can keep a list.
	Drawn   map[string]Object // by Object.Name
	Brokers brokerids.Shown
}

// Of lists the bare figure that a link opens, and leaves the session at that link.
func Of(s *app.Session, address string) (*List, error) {
	// In Russian, no word of a sentence can pass for a name, as "orders" does in English.
	return take(s, address, "ru", false)
}

// Glance is a quicker Of, which is enough to tie terms but not to check them. It sees the figure
// only on a wide screen, with its own value, and in the language in which it is about to be shown.
func Glance(s *app.Session, address, lang string) (*List, error) {
	return take(s, address, lang, true)
}

func take(s *app.Session, address, lang string, partial bool) (*List, error) {
	figure, err := link.Parse(address)
	if err != nil {
		return nil, err
	}
	l, before := &List{Drawn: map[string]Object{}, Partial: partial}, s.FigureReport()
	shown := newWording()
	t := tour{Session: s, link: figure.With("theme", "light").With("lang", lang).String(),
		width: wide, keepsValue: partial}
	t.see = func(at sight) error {
		l.noteObjects(at)
		if partial {
			return nil
		}
		shown.note(s, at)
		return l.readParts(t, at.Frame)
	}
	err = t.run()
	if err == nil && !partial {
		t.width, t.keepsValue = phone, true
		err = t.run()
	}
	if err == nil && !partial {
		t.width, t.keepsValue = wide, false
		err = t.explore()
	}
	if err != nil {
		return nil, err
	}
	figure = figure.With("lang", before.Lang).With("theme", before.Theme)
	if err := s.OpenLink(figure.String()); err != nil {
		return nil, err
	}
	l.readLesson(s)
	l.listObjects(s.FigureReport().Still, shown.visible)
	l.listNames(shown, s.History().Names())
	l.Clash = clashIn(shown.visible, s.History().Displaced)
	return l, nil
}

// readLesson takes what the open figure declares.
func (l *List) readLesson(s *app.Session) {
	run, figure := s.History(), s.FigureReport()
	if !figure.IsBare { // the link opens the whole lesson
		return
	}
	l.Stops, l.IsMachine = figure.StopIDs(), run.Lesson.IsMachine()
	if figure.Control != nil {
		l.Control = figure.Control.Name
	}
	for _, stop := range run.Stops {
		if !run.Lesson.IsMachine() && !slices.Contains(l.Stops, stop.ID) {
			continue
		}
		for _, move := range stop.Moves {
			if !slices.Contains(l.Moves, move.ID) {
				l.Moves = append(l.Moves, move.ID)
			}
		}
	}
	for _, setting := range run.Set {
		l.Brokers = l.Brokers.After(setting.Value)
	}
	l.SuggestedOn = l.Term(l.Drawn[l.SuggestedOn])
}
