package article

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/text"

	"highwater/book/link"
)

// stopLink is a link in the text that moves a figure: #at=STOP or #at=STOP&figure=ID. With
// object=NAME, it is a term.
type stopLink struct {
	fragment string
	line     int
	aside    string         // as in Figure
	markup   []text.Segment // without these, only its words are left
	node     ast.Node       // nil if it is written in HTML
	isLed    bool           // its fragment is no longer the one in the source
}

// proseSigns mean more in the prose than in a link: a name such as #42 needs no escape there, and a
// plus is a space.
var proseSigns = strings.NewReplacer("#", "%23", "+", "%20")

func (l stopLink) keys() (link.Link, error) {
	return link.Parse(proseSigns.Replace(l.fragment[1:]))
}

// query leaves out a key that cannot be read, which checkLink reports.
func (l stopLink) query() link.Link {
	keys, _ := l.keys()
	return keys
}

// lead gives the link other keys.
func (l *stopLink) lead(keys link.Link) {
	l.fragment, l.isLed = keys.Readable(), true
	if n, isMarkdown := l.node.(*ast.Link); isMarkdown {
		n.Destination = text.NewSingleLineValueFromString(l.fragment, text.IdentityDecoder)
	}
}

// addressEdit writes the link's fragment into the source.
func (l stopLink) addressEdit() edit {
	tail, form := l.markup[len(l.markup)-1], "](%s)"
	if l.node == nil {
		form = ` href="%s"`
	}
	return edit{start: tail.Start, stop: tail.Stop, text: fmt.Sprintf(form, l.fragment)}
}

var (
	stopFragment = regexp.MustCompile(`^#(?:at|figure|object|(?:.*&)?cue)=`)
	cueFragment  = regexp.MustCompile(`^#(?:.*&)?cue=`)
	htmlFragment = regexp.MustCompile(`(?i)<a(?:\s[^>]*)?(\shref=["']?(#[^"'\s>]*)["']?)`)
)

func (d *Document) findLinks(n ast.Node, aside string) {
	d.warnOfNearTerms(n)
	if n.Kind() == ast.KindHeading {
		d.headingLines = append(d.headingLines, d.lineAt(n.Pos()))
	}
	for _, l := range d.fragmentLinks(n) {
		l.aside = aside
		switch {
		case cueFragment.MatchString(l.fragment):
			d.addCue(l)
		case stopFragment.MatchString(l.fragment):
			d.links = append(d.links, l)
		}
	}
}

// fragmentLinks returns the links of a node that stay on the page.
func (d *Document) fragmentLinks(n ast.Node) (links []stopLink) {
	add := func(destination string, markup ...text.Segment) {
		l := stopLink{fragment: destination, line: d.lineAt(markup[0].Start), markup: markup}
		if n.Kind() == ast.KindLink {
			l.node = n
		}
		if strings.HasPrefix(l.fragment, "#") {
			links = append(links, l)
		}
	}
	if link, isLink := n.(*ast.Link); isLink {
		tail, _ := placeOf(n, tailAttribute)
		add(link.Destination.Value(d.body), text.NewSegment(n.Pos(), n.Pos()+len("[")), tail)
	}
	if n.Kind() == ast.KindHTMLBlock && !holdsMarkup(n) {
		return nil
	}
	for _, segment := range rawSegments(n) {
		if line := d.body[segment.Start:segment.Stop]; !strings.HasPrefix(string(line), "<!--") {
			for _, m := range htmlFragment.FindAllSubmatchIndex(line, -1) {
				add(string(text.NewDecoder().Decode(line[m[4]:m[5]])),
					text.NewSegment(segment.Start+m[2], segment.Start+m[3]))
			}
		}
	}
	return links
}

// checkLink requires a figure that can follow the link. A figure whose lesson could not be played
// gets the benefit of the doubt, so that one mistake gives one message.
func (d *Document) checkLink(l stopLink) {
	query, err := l.keys()
	stop, id, others := query.Get("at"), query.Get("figure"), query.Without("at", "figure")
	if l.isTerm() {
		others = others.Without("object")
	}
	if err != nil || stop == "" && !l.isTerm() || others.Fragment() != "" {
		d.problems.add(l.line, "link %.80q: expected #at=STOP or #at=STOP&figure=ID, or a "+
			"Markdown link to #object=NAME", l.fragment)
		return
	}
	if l.isTerm() {
		d.checkTerm(l)
		return
	}
	candidates := slices.DeleteFunc(slices.Clone(d.Figures), func(f *Figure) bool {
		return id != "" && f.value("id") != id
	})
	switch {
	case len(candidates) == 0 && id != "":
		d.problems.add(l.line, "link %.80q: no figure has the id %.40q", l.fragment, id)
		return
	case len(candidates) == 0:
		d.problems.add(l.line, "link %.80q: the article has no figure", l.fragment)
		return
	}
	nearest := candidates[len(candidates)-1]
	for _, f := range slices.Backward(candidates) {
		if slices.Contains(f.linkedStops(), stop) {
			return
		}
		if f.line > l.line {
			nearest = f
		}
	}
	if nearest.stops != nil {
		d.problems.add(l.line, "link %.80q: no figure can show that stop; the figure on %s "+
			"has %s", l.fragment, d.lineName(nearest.line), nearest.stopsInWords())
	}
}
