package article

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/explain/subject"
	"highwater/publish/cache"
	"highwater/publish/inventory"
	"highwater/text/cast"
	"highwater/viz/app"
)

// A term is a link to #object=NAME. It becomes words that are tied to a part of a figure, by
// web/embed/terms.js, and are plain text without that script.

func (l stopLink) isTerm() bool { return l.node != nil && l.query().Has("object") }

const termEnd = "</span>"

// object is what a term points at. A figure that is nil or unlisted knows only its name.
func (f *Figure) object(term string) inventory.Object {
	object := inventory.Object{Name: term}
	if f != nil && f.list != nil {
		if drawn, found := f.list.Find(term); found {
			object = drawn
		}
		// Going there could answer a question, undo a task or skip steps.
		if f.question != nil || f.task != nil || f.IsStepped() {
			object.Stop = ""
		}
	}
	if key, isKey := strings.CutPrefix(term, subject.KeyPrefix); isKey && !object.HasColour {
		object.Colour, object.HasColour = cast.Colour(key)
	}
	return object
}

// Tie tells a term of the figure what it points at.
func (l *Live) Tie(term *Link) {
	name, _ := l.figure.story.Object(term.Term)
	term.Object = l.figure.object(name)
}

// Kind decides the glyph of a term, also before it has been tied.
func (l *Link) Kind() string { return subject.KindOf(cmp.Or(l.Object.Name, l.Term)) }

// termStart opens the element of a term.
func (d *Document) termStart(l stopLink) string {
	query := l.query()
	object := d.figureOf(l).object(query.Get("object"))
	tag := fmt.Sprintf(`<span data-object="%s" data-kind="%s"`, escape(object.Name),
		subject.KindOf(object.Name))
	if object.HasColour {
		tag += fmt.Sprintf(` data-colour="%d"`, object.Colour)
	}
	if object.Stop != "" && !query.Has("at") {
		tag += fmt.Sprintf(` data-drawn-at="%s"`, escape(object.Stop))
	}
	if object.StandIn != "" {
		tag += fmt.Sprintf(` data-stand-in="%s"`, escape(object.StandIn))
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
		l.unwrap(d.termStart(l), termEnd)
	}
}

// unwrap replaces the link in the document's tree with its words between two tags.
func (l stopLink) unwrap(startTag, endTag string) {
	parent := l.node.Parent()
	parent.InsertBefore(l.node, rawHTML(startTag))
	for l.node.HasChildren() {
		parent.InsertBefore(l.node, l.node.FirstChild())
	}
	parent.ReplaceChild(l.node, rawHTML(endTag))
}

// figureOf returns the figure that a term points into, or nil: the one that it names, or else the
// next one, unless a heading comes before that and there is an earlier one. An aside keeps its
// figures to itself.
func (d *Document) figureOf(l stopLink) *Figure {
	if id := l.query().Get("figure"); id != "" {
		named := slices.IndexFunc(d.Figures, func(f *Figure) bool { return f.value("id") == id })
		if named < 0 {
			return nil
		}
		return d.Figures[named]
	}
	var before *Figure
	for _, f := range d.figuresAround(l.aside) {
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

// takeInventory lists a figure if its terms or its rename need that, and warns of both. The session
// is at its link, and is left there.
func (d *Document) takeInventory(f *Figure, s *app.Session, o Options) (err error) {
	checksRename := f.value("rename") != "" && !o.NoWarnings || s.History().Displaced != nil
	if !checksRename && !d.hasTerms(f) {
		return nil
	}
	if !checksRename && o.TrustsTerms {
		f.list, err = inventory.Glance(s, f.link.String(), f.lang)
		return err
	}
	f.list, err = f.inventoryOf(s, f.link, o)
	if err != nil {
		return err
	}
	if f.list.Clash != "" {
		f.problems.add(cmp.Or(f.options["rename"].line, f.line), "%v", f.list.Clash)
		return nil
	}
	d.warnOfRenames(f)
	d.warnOfFormerNumbers(f)
	return nil
}

// hasObject reports whether a term can point into a listed figure.
func (f *Figure) hasObject(term string) bool {
	_, found := f.list.Find(term)
	return found || f.list.Partial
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
	case f.list == nil: // it could not be played, which has been reported
	case !f.hasObject(name) && f.isFormer:
		f.warnOn(d.Name, l.line, "link %.80q: today's story has no object %.40q, so the words "+
			"point at nothing; it has %s", l.fragment, name, f.objectsLike(name))
	case !f.hasObject(name):
		d.problems.add(l.line, "link %.80q: the figure on %s has no object %.40q; it has %s",
			l.fragment, d.lineName(f.line), name, f.objectsLike(name))
	case query.Has("at") && !slices.Contains(f.linkedStops(), stop):
		d.problems.add(l.line, "link %.80q: the figure on %s has no stop %.40q; it has %s",
			l.fragment, d.lineName(f.line), stop, f.stopsInWords())
	}
}

// objectsLike lists what a term could name in place of an object that the figure lacks.
func (f *Figure) objectsLike(term string) string {
	prefix := subject.NumberedPrefix(term)
	if _, all := f.list.Numbers(prefix); prefix != "" && all != "" {
		return "the " + strings.TrimSuffix(prefix, ":") + "s " + all
	}
	return listed(f.list.Objects)
}

func listed(names []string) string { return cmp.Or(strings.Join(names, ", "), "none") }

// inventoryOf is inventory.Of with the cache. Listing a figure is most of the time of its check.
func (f *Figure) inventoryOf(s *app.Session, l link.Link, o Options) (*inventory.List, error) {
	before := s.FigureReport()
	list, err := cache.Get(o.Cache, []string{cache.Digest(o.Texts), f.source.text(), l.String()},
		func() (*inventory.List, error) { return inventory.Of(s, l.String()) })
	if err != nil {
		return nil, err
	}
	return list, s.OpenLink(l.With("lang", before.Lang).With("theme", before.Theme).String())
}
