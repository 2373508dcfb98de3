package article

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// stopLink is a link in the text that moves a figure: #at=STOP or #at=STOP&figure=ID. With
// object=NAME, it is a term.
type stopLink struct {
	fragment string
	line     int
	aside    string         // as in Figure
	markup   []text.Segment // without these, only its words are left
	node     ast.Node       // nil if it is written in HTML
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
	add := func(destination []byte, markup ...text.Segment) {
		l := stopLink{fragment: string(util.ResolveEntityNames(destination)),
			line: d.lineAt(markup[0].Start), markup: markup}
		if n.Kind() == ast.KindLink {
			l.node = n
		}
		if strings.HasPrefix(l.fragment, "#") {
			links = append(links, l)
		}
	}
	html := text.NewSegments()
	switch n := n.(type) {
	case *ast.Link:
		tail, _ := n.AttributeString(tailAttribute)
		add(util.UnescapePunctuations(n.Destination), text.NewSegment(n.Pos(), n.Pos()+len("[")),
			tail.(text.Segment))
	case *ast.RawHTML:
		html = n.Segments
	case *ast.HTMLBlock:
		if holdsMarkup(n) {
			html = n.Lines()
		}
	}
	for _, segment := range html.Sliced(0, html.Len()) {
		if line := d.body[segment.Start:segment.Stop]; !strings.HasPrefix(string(line), "<!--") {
			for _, m := range htmlFragment.FindAllSubmatchIndex(line, -1) {
				add(line[m[4]:m[5]], text.NewSegment(segment.Start+m[2], segment.Start+m[3]))
			}
		}
	}
	return links
}

// checkLink requires a figure that can follow the link. A figure whose lesson could not be played
// gets the benefit of the doubt, so that one mistake gives one message.
func (d *Document) checkLink(l stopLink) {
	query, err := url.ParseQuery(l.fragment[1:])
	stop, id := query.Get("at"), query.Get("figure")
	query.Del("at")
	query.Del("figure")
	if l.isTerm() {
		query.Del("object")
	}
	if err != nil || stop == "" && !l.isTerm() || len(query) > 0 {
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
