package article

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"highwater/internal/base/cast"
	"highwater/internal/base/subject"
	"highwater/internal/ui/vector"
	"highwater/viz/app"
)

// A term is a link to #object=NAME. It becomes words that are tied to a part of a figure, by
// web/embed/terms.js, and are plain text without that script.

func (l stopLink) query() url.Values {
	query, _ := url.ParseQuery(l.fragment[1:]) // checkLink reports its error
	return query
}

func (l stopLink) isTerm() bool { return l.node != nil && l.query().Has("object") }

const termEnd = "</span>"

// termStart opens the element of a term.
func (l stopLink) termStart() string {
	query := l.query()
	name := query.Get("object")
	tag := fmt.Sprintf(`<span data-object="%s" data-kind="%s"`, escape(name), subject.KindOf(name))
	key, isKey := strings.CutPrefix(name, subject.KeyPrefix)
	if colour, isCustomer := cast.Colour(key); isKey && isCustomer {
		tag += fmt.Sprintf(` data-colour="%d"`, colour)
	}
	for _, key := range []string{"at", "figure"} {
		if query.Has(key) {
			tag += fmt.Sprintf(` data-%s="%s"`, key, escape(query.Get(key)))
		}
	}
	return tag + ">"
}

// replaceTerms puts their elements into the document's tree.
func (d *Document) replaceTerms() {
	for _, l := range d.links {
		if !l.isTerm() {
			continue
		}
		parent := l.node.Parent()
		parent.InsertBefore(parent, l.node, rawHTML(l.termStart()))
		for l.node.HasChildren() {
			parent.InsertBefore(parent, l.node, l.node.FirstChild())
		}
		parent.ReplaceChild(parent, l.node, rawHTML(termEnd))
	}
}

// figureOf returns the figure that a term points into, or nil: the one that it names, or else the
// next one, unless a heading comes before that and there is an earlier one.
func (d *Document) figureOf(l stopLink) *Figure {
	if id := l.query().Get("figure"); id != "" {
		named := slices.IndexFunc(d.Figures, func(f *Figure) bool { return f.value("id") == id })
		if named < 0 {
			return nil
		}
		return d.Figures[named]
	}
	var before *Figure
	for _, f := range d.Figures {
		if f.line < l.line {
			before = f
			continue
		}
		isBetween := func(heading int) bool { return l.line < heading && heading < f.line }
		if before == nil || !slices.ContainsFunc(d.headingLines, isBetween) {
			return f
		}
		break
	}
	return before
}

// hasTerms reports whether the prose points into a figure.
func (d *Document) hasTerms(f *Figure) bool {
	return slices.ContainsFunc(d.links,
		func(l stopLink) bool { return l.isTerm() && d.figureOf(l) == f })
}

// findObjects notes the names that a figure shows at its stops, with each value of its control. The
// session is at its link, and is left there.
func (f *Figure) findObjects(s *app.Session) error {
	f.objects = map[string]bool{}
	note := func() {
		frame := s.Frame(wideWidth, s.FigureHeight(wideWidth))
		for _, shape := range vector.AppendNames(nil, frame) {
			for name := range strings.FieldsSeq(shape.Names) {
				f.objects[name] = true
			}
		}
	}
	note()
	_, choices := f.controlledRuns(s)
	for _, choice := range append([]string{""}, choices...) {
		if err := s.OpenLink(f.link); err != nil {
			return err
		}
		if err := s.Do(cmp.Or(choice, "pause")); err != nil {
			return err
		}
		for _, stop := range s.Status().Figure.Stops {
			if err := s.Do("seek stop=" + stop); err != nil {
				return err
			}
			note()
		}
	}
	return s.OpenLink(f.link)
}

// checkTerm requires that its figure has the object, and the stop if it names one.
func (d *Document) checkTerm(l stopLink) {
	f, query := d.figureOf(l), l.query()
	switch name, stop := query.Get("object"), query.Get("at"); {
	case f == nil && query.Has("figure"):
		d.problems.add(l.line, "link %.80q: no figure has the id %.40q", l.fragment,
			query.Get("figure"))
	case f == nil:
		d.problems.add(l.line, "link %.80q: the article has no figure", l.fragment)
	case f.objects == nil: // it could not be played, which has been reported
	case !f.objects[name]:
		d.problems.add(l.line, "link %.80q: the figure on line %d has no object %.40q; it has %s",
			l.fragment, f.line, name, strings.Join(slices.Sorted(maps.Keys(f.objects)), ", "))
	case query.Has("at") && !slices.Contains(f.stops, stop):
		d.problems.add(l.line, "link %.80q: the figure on line %d has no stop %.40q; it has %s",
			l.fragment, f.line, stop, cmp.Or(strings.Join(f.stops, ", "), "none"))
	}
}
