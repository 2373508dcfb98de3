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

// stopLink is a link in the text that moves a figure: #at=STOP or #at=STOP&figure=ID.
type stopLink struct {
	fragment string
	line     int
}

var (
	stopFragment = regexp.MustCompile(`^#(?:at|figure)=`)
	htmlFragment = regexp.MustCompile(`(?i)<a\s[^>]*\bhref=["']?(#[^"'\s>]*)`)
)

func (d *Document) findLinks(n ast.Node) {
	add := func(destination []byte, offset int) {
		if destination = util.ResolveEntityNames(destination); stopFragment.Match(destination) {
			d.links = append(d.links, stopLink{string(destination), d.lineAt(offset)})
		}
	}
	html := text.NewSegments()
	switch n := n.(type) {
	case *ast.Link:
		add(util.UnescapePunctuations(n.Destination), n.Pos())
	case *ast.RawHTML:
		html = n.Segments
	case *ast.HTMLBlock:
		if n.HTMLBlockType >= ast.HTMLBlockType6 { // not a comment or a script
			html = n.Lines()
		}
	}
	for _, segment := range html.Sliced(0, html.Len()) {
		if line := segment.Value(d.body); !strings.HasPrefix(string(line), "<!--") {
			for _, m := range htmlFragment.FindAllSubmatch(line, -1) {
				add(m[1], segment.Start)
			}
		}
	}
}

// checkLink requires a figure that can follow the link. A figure whose lesson could not be played
// gets the benefit of the doubt, so that one mistake gives one message.
func (d *Document) checkLink(l stopLink) {
	query, err := url.ParseQuery(l.fragment[1:])
	stop, id := query.Get("at"), query.Get("figure")
	query.Del("at")
	query.Del("figure")
	if err != nil || stop == "" || len(query) > 0 {
		d.problems.add(l.line, "link %.80q: expected #at=STOP or #at=STOP&figure=ID", l.fragment)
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
		if slices.Contains(f.stops, stop) {
			return
		}
		if f.line > l.line {
			nearest = f
		}
	}
	if nearest.stops != nil {
		d.problems.add(l.line, "link %.80q: no figure can show that stop; the figure on line %d "+
			"has %s", l.fragment, nearest.line, strings.Join(nearest.stops, ", "))
	}
}
