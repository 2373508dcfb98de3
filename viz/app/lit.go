package app

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"highwater/viz/app/actions"
	"highwater/viz/draw"
	"highwater/viz/view"
)

// What a sentence speaks of shines on the stage: what the lesson points at while it rests at a
// stop, and what a word names on which the pointer rests. The other way round, the page marks the
// word that names what is under the pointer.

// lit are the things that shine, by their names in lines.
func (s *snapshot) lit() []string {
	if len(s.hovered.named) > 0 {
		return s.hovered.named
	}
	i := s.playhead.RestingStop(s.idle())
	if i < 0 || s.run().Stops[i].Focus == "" {
		return nil
	}
	if name := s.run().Stops[i].Focus; s.playhead.World().Consumer(name) != nil {
		return []string{name}
	}
	sel, ok := actions.ParseObject(s.run().Stops[i].Focus, s.playhead.World())
	if !ok || sel.Kind == view.SelectBroker || sel.Kind == view.SelectClient {
		return nil // a node is a large part of the picture: a ring around it shows nothing
	}
	return actions.TargetNames(s.playhead.World(), &sel)
}

// called are the things of the last picture that a word names: by their name in lines, or as part
// of what they are called for those who do not see them.
func (s *Session) called(word string) []string {
	var out []string
	for _, h := range s.output.frame().Hits {
		name, ok := strings.CutPrefix(h.Line, "select ")
		if ok && h.Drag == draw.NoDrag && (name == word || holds(h.Say, word)) &&
			!slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out
}

// holds tells that a word stands in a text, and not only a part of a longer one.
func holds(text, word string) bool {
	for from := 0; word != ""; {
		i := strings.Index(text[from:], word)
		if i < 0 {
			return false
		}
		i += from
		before, _ := utf8.DecodeLastRuneInString(text[:i])
		after, _ := utf8.DecodeRuneInString(text[i+len(word):])
		if !letter(before) && !letter(after) {
			return true
		}
		from = i + len(word)
	}
	return false
}

func letter(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// named are the words of a sentence that name something in the picture.
func (s *Session) named(sentence string) []string {
	var out []string
	for i, word := range strings.Split(sentence, "`") {
		first, _, _ := strings.Cut(word, " ")
		if i%2 == 1 && !strings.ContainsAny(first, "=(") && len(s.called(first)) > 0 &&
			!slices.Contains(out, word) {
			out = append(out, word)
		}
	}
	return out
}

// Over is what the thing under the pointer is called, "" if there is none.
func (s *Session) Over() string {
	h := s.under()
	if h == nil || !strings.HasPrefix(h.Line, "select ") || !s.pointer.in {
		return ""
	}
	return strings.TrimPrefix(h.Line, "select ") + " " + h.Say
}
