package article

import (
	"slices"

	"github.com/yuin/goldmark/v2/ast"
)

// passage is the text under one heading that has exactly one figure, which is a scene. On a wide
// screen, a page that owns its layout keeps that scene beside the passage:
//
//	<div class="passage">
//	  the heading
//	  <div class="invitation"><div>the text before the scene</div></div>
//	  the scene
//	  <div class="moment"><div>a cue's paragraph, and the text up to the next moment</div></div>
//	  …
//	</div>
//
// The outer element of each pair has the screen, and the inner one stays in view meanwhile.
// Its cues are off until its scene has arrived, or they would move the scene above.
// A folded heading stays outside, since it becomes the summary of its fold.
type passage struct {
	whole stretch
	// invitation has no nodes if the scene comes first.
	invitation stretch
	moments    []stretch
}

// stretch is some siblings in a row. Its first and last may be the same.
type stretch struct{ first, last ast.Node }

// passages must be called before any heading is folded.
func (d *Document) passages() (list []passage) {
	if !d.PinsScenes {
		return nil
	}
	starts := d.headingNodes()
	if opening := d.root.FirstChild(); opening != nil && opening.Kind() != ast.KindHeading {
		starts = append(starts, opening) // the text before a post's first heading
	}
	for _, start := range starts {
		if p, isPassage := d.passageFrom(start); isPassage {
			list = append(list, p)
		}
	}
	return list
}

func (d *Document) passageFrom(start ast.Node) (p passage, isPassage bool) {
	p.whole = stretch{first: start, last: lastUnder(start)}
	nodes := p.whole.nodes()
	figures := slices.DeleteFunc(slices.Clone(d.Figures),
		func(f *Figure) bool { return !slices.Contains(nodes, f.node) })
	if len(figures) != 1 || figures[0].Scene() == "" || figures[0].sleeps() {
		return p, false
	}
	if isFolded(start) {
		p.whole.first = start.NextSibling()
	}
	if start.Kind() == ast.KindHeading {
		nodes = nodes[1:] // a link to a heading that is sticky would miss its place
	}
	scene := slices.Index(nodes, figures[0].node)
	if scene > 0 {
		p.invitation = stretch{first: nodes[0], last: nodes[scene-1]}
	}
	p.moments = d.momentsAmong(nodes[scene+1:], figures[0])
	return p, true
}

// momentsAmong gives each moment of a figure its paragraph, and the siblings up to the next one's.
func (d *Document) momentsAmong(nodes []ast.Node, f *Figure) (list []stretch) {
	var starts []ast.Node
	for _, c := range d.cues {
		isOwn := c.Figure >= 0 && d.Figures[c.Figure] == f && !c.SharesStill
		holdsIt := func(n ast.Node) bool { return isInside(c.paragraph, n) }
		if isOwn && slices.ContainsFunc(nodes, holdsIt) {
			starts = append(starts, c.paragraph)
		}
	}
	endsBefore := func(n ast.Node) bool {
		holds := func(start ast.Node) bool { return isInside(start, n) }
		return n == nil || n.Parent() == d.root && !slices.Contains(nodes, n) ||
			slices.ContainsFunc(starts, holds)
	}
	for _, start := range starts {
		s := stretch{first: start, last: start}
		for !endsBefore(s.last.NextSibling()) {
			s.last = s.last.NextSibling()
		}
		list = append(list, s)
	}
	return list
}

func (s stretch) nodes() (list []ast.Node) {
	for n := s.first; n != s.last.NextSibling(); n = n.NextSibling() {
		list = append(list, n)
	}
	return list
}

func (s stretch) wrap(startTags, endTags string) {
	parent := s.first.Parent()
	parent.InsertBefore(s.first, rawHTML(startTags))
	parent.InsertAfter(s.last, rawHTML(endTags+"\n"))
}

// wrap begins with the whole, since a later pair of tags stands nearer to its nodes.
func (p passage) wrap() {
	p.whole.wrap(`<div class="passage" data-highwater-cues="off">`, "</div>")
	if p.invitation.first != nil {
		p.invitation.wrap(`<div class="invitation"><div>`, "</div></div>")
	}
	for _, m := range p.moments {
		m.wrap(`<div class="moment"><div>`, "</div></div>")
	}
}
