package app

import (
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/words/glossary"
)

// Term is a glossary entry.
type Term struct {
	ID         string `json:"id"`
	Name       string `json:"name"`
	Definition string `json:"definition"`
	// Spelling is the term as the text on screen has it; it is empty in the full glossary.
	Spelling string `json:"spelling"`
}

// Glossary returns all terms in the session's language.
func (s *Session) Glossary() []Term {
	var out []Term
	for _, e := range s.glossary() {
		out = append(out, Term{ID: e.ID, Name: e.Name, Definition: e.Definition})
	}
	sorting.Stable(out, func(a, b Term) int {
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	return out
}

func (s *snapshot) glossary() glossary.Glossary {
	if s.terms[s.lang] == nil {
		s.terms[s.lang] = glossary.Load(s.texts, s.lang)
	}
	return s.terms[s.lang]
}

// termsIn returns each spelling of a glossary term in the lesson texts of a status.
func (s *Session) termsIn(st *Status) []Term {
	texts := []string{st.Caption, st.Takeaway}
	if q := st.Question; q != nil {
		texts = append(texts, q.Text, q.Reveal)
		for _, a := range q.Answers {
			texts = append(texts, a.Reply)
		}
	}
	for _, w := range st.Why {
		texts = append(texts, w.Text)
	}
	var out []Term
	text := strings.Join(texts, "\n")
	for _, m := range s.glossary().Find(text) {
		term := Term{ID: m.Entry.ID, Name: m.Entry.Name, Definition: m.Entry.Definition,
			Spelling: text[m.Start:m.End]}
		if !slices.Contains(out, term) && (!m.Entry.Basic || st.StopIndex <= 0 && !s.run().Live()) {
			out = append(out, term)
		}
	}
	return out
}

// definitionAt returns the definition of the term drawn at a point, or "" if there is none.
func (s *Session) definitionAt(at draw.Pt) string {
	const margin = 4
	ops := s.output.frame().Ops
	for i := range ops {
		op := &ops[i]
		if op.Kind != draw.KindText || op.Layer == draw.Over ||
			at.Y < op.Y-op.Px-margin/2 || at.Y > op.Y+margin {
			continue
		}
		for _, m := range s.glossary().Find(op.Text) {
			left := op.X + font.Measure(op.Face, op.Px, op.Text[:m.Start])
			right := op.X + font.Measure(op.Face, op.Px, op.Text[:m.End])
			if at.X >= left-margin && at.X <= right+margin && !m.Entry.Basic {
				return "*" + plain(m.Entry.Name) + "*: " + m.Entry.Definition
			}
		}
	}
	return ""
}
