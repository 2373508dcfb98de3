package article

import (
	"net/url"

	"github.com/yuin/goldmark/v2/ast"
)

// anchorEdits are for the sites that take plain images. Those show a heading's braces as text, and
// each has anchors of its own kind. So the braces go, and the links to them become plain words.
func (d *Document) anchorEdits() (edits []edit) {
	lost := map[string]bool{}
	for _, f := range d.blocks() {
		lost[f.value("id")] = true
	}
	var links []stopLink
	d.eachNode(func(n ast.Node) {
		links = append(links, d.fragmentLinks(n)...)
		if braces, found := placeOf(n, bracesAttribute); found {
			edits = append(edits, edit{start: braces.Start, stop: braces.Stop})
			hasAnchor := d.Habr && n.Parent() == d.root
			lost[attribute(n, "id")] = !hasAnchor
			lost[attribute(n, "was")] = !hasAnchor
		}
	})
	for _, l := range links {
		if id := l.id(); id != "" && lost[id] || stopFragment.MatchString(l.fragment) {
			edits = append(edits, d.unlinkEdits(l)...)
		}
	}
	return edits
}

// unlinkEdits leave only a link's words. If it has none and stands alone on a line, that line goes
// too, since a blank one would split its paragraph.
func (d *Document) unlinkEdits(l stopLink) (edits []edit) {
	if l.node != nil && !l.node.HasChildren() && isBlock(l.node.Parent()) {
		start, stop := l.markup[0].Start, l.markup[1].Stop
		lines := linesOf(l.node.Parent())
		for i := range len(lines) - 1 {
			line := lines[i]
			if line.Start == start && stop <= line.Stop && isBlank(d.body[stop:line.Stop]) {
				return []edit{{start: start, stop: lines[i+1].Start}}
			}
		}
	}
	for _, part := range l.markup {
		edits = append(edits, edit{start: part.Start, stop: part.Stop})
	}
	return edits
}

// id is what a link within the page names.
func (l stopLink) id() string {
	id, _ := url.PathUnescape(l.fragment[1:]) // a wrong escape names nothing
	return id
}

func (d *Document) eachNode(visit func(ast.Node)) {
	_ = ast.Walk(d.root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if entering {
			visit(n)
		}
		return ast.WalkContinue, nil
	})
}
