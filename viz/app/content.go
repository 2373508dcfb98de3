package app

import (
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/links"
)

// A page may start a session with one lesson, and with the texts of one language. It then downloads
// the rest only for a command or a link that leads beyond them.

// LeadsBeyond reports whether a command or a link needs another language than the present one, or a
// lesson that the session lacks.
func (s *Session) LeadsBeyond(input string) bool {
	ignore := func(string, ...any) {} // OpenLink reports the faults
	keys := link.Link{}
	if strings.HasPrefix(input, "#") {
		keys = links.Read(input, ignore)
	} else if l, err := line.Parse(strings.TrimPrefix(input, "do ")); err == nil {
		keys = links.Read(l.Value("link"), ignore).WithOptional(l.Verb, l.Value(l.Verb))
	}
	if lang := keys.Get("lang"); lang != "" && lang != string(s.lang) || keys.Has("route") {
		return true
	}
	lacks := func(id string) bool {
		return id != "" && id != lesson.LinesID && s.library.Index(id) < 0
	}
	return lacks(keys.Get("lesson")) || lacks(keys.Get(links.LinesOfKey))
}

// Complete gives a session the lessons that it lacks, and the texts of all languages. Its moment
// and what can be undone stay as they are.
func (s *Session) Complete(lessons []Source, texts string) error {
	parsed, err := i18n.Parse(texts)
	if err != nil {
		return err
	}
	for _, src := range lessons {
		if s.library.Index(strings.TrimSuffix(src.Name, ".lesson")) >= 0 {
			continue
		}
		if err := s.library.Add(src.Name, src.Text, true); err != nil {
			return err
		}
	}
	s.texts, s.journey.routes = parsed, newJourney(s.library).routes
	s.changed()
	return nil
}
