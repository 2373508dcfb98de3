package article

import (
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/viz/app"
)

// Cue is what a figure shows while one paragraph is being read. It stands by itself: nothing is
// inherited from the cue before it, or from what the reader has done.
type Cue struct {
	// Figure is an index of Document.Figures, or -1 if the cue has a mistake.
	Figure int
	// Stop is where the figure comes to rest. From, if set, is where its motion begins.
	Stop, From string
	// Choice is the command that sets the control, or empty for the block's own value. That of a
	// cue with a move is known only once its figure has been checked or opened.
	Choice string
	// Moment is an index of the figure's Moments. SharesStill is set if the paragraph right above
	// shows that moment too, and has its still.
	Moment      int
	SharesStill bool
}

// cueLink is a cue as its author has written it, in a link to #cue=STOP.
type cueLink struct {
	stopLink
	Cue
	move      string
	paragraph ast.Node
	problems  Problems // its own, because the figures of different lessons are checked at once
}

const (
	settingPrefix = "set."
	cueForm       = "expected a Markdown link to #cue=STOP, which may go on with &from=STOP, " +
		"&figure=ID, and either &set.NAME=VALUE or &move=NAME"
)

func (c *cueLink) refuse(format string, args ...any) {
	c.problems.add(c.line, "cue %.80q: %s", c.fragment, fmt.Sprintf(format, args...))
}

func (d *Document) addCue(l stopLink) {
	c := &cueLink{stopLink: l}
	c.read(d)
	if c.problems == nil {
		d.cues = append(d.cues, c)
	}
	d.problems = append(d.problems, c.problems...)
}

func (c *cueLink) read(d *Document) {
	if c.node == nil || !c.readKeys() {
		c.refuse(cueForm)
		return
	}
	c.paragraph = c.node
	isInImage := false
	for !isBlock(c.paragraph) {
		isInImage = isInImage || c.paragraph.Kind() == ast.KindImage
		c.paragraph = c.paragraph.Parent()
	}
	switch {
	case isInImage, c.paragraph.Kind() != ast.KindParagraph:
		c.refuse("only a paragraph or an item of a list can have one")
	case c.paragraph.ChildCount() == 1 && !c.node.HasChildren():
		c.refuse("its paragraph has no words; put it right before the text that it belongs to")
	case d.cueIn(c.paragraph) != nil:
		c.refuse("its paragraph already has one; split the paragraph")
	}
}

// readKeys reports whether the link has the form of a cue.
func (c *cueLink) readKeys() bool {
	query, err := c.keys()
	choices := 0
	for key, value := range query.All() {
		if value == "" {
			return false
		}
		name, isSetting := strings.CutPrefix(key, settingPrefix)
		switch {
		case key == "cue":
			c.Stop = value
		case key == "from":
			c.From = value
		case key == "move":
			c.move = value
			choices++
		case isSetting:
			c.Choice = choiceOf(name + "=" + value)
			choices++
		case key != "figure":
			return false
		}
	}
	return err == nil && choices <= 1
}

// cueIn returns nil unless a paragraph has a cue.
func (d *Document) cueIn(paragraph ast.Node) *Cue {
	for _, c := range d.cues {
		if c.paragraph == paragraph {
			return &c.Cue
		}
	}
	return nil
}

// isInside reports whether a block is a node or has it, however deep.
func isInside(n, block ast.Node) bool {
	for n != nil && n != block {
		n = n.Parent()
	}
	return n != nil
}

func (d *Document) isCue(link ast.Node) bool {
	return slices.ContainsFunc(d.cues, func(c *cueLink) bool { return c.node == link })
}

// findFiguresOfCues gives each cue the figure that it names, or else the nearest one above it.
// web/embed/cues.js does the same in a page.
func (d *Document) findFiguresOfCues() {
	for _, c := range d.cues {
		id, candidates := c.query().Get("figure"), d.figuresAround(c.aside)
		if id != "" {
			candidates = d.Figures
		}
		c.Figure = -1
		for _, f := range candidates {
			if id == "" && f.line < c.line || id != "" && f.value("id") == id {
				c.Figure = slices.Index(d.Figures, f)
			}
		}
		switch {
		case c.Figure >= 0:
		case id != "":
			c.refuse("no figure has the id %.40q", id)
		case slices.ContainsFunc(d.Figures, func(f *Figure) bool { return f.line < c.line }):
			c.refuse("the nearest figure above it is folded or outside its aside; " +
				"give that figure an id, and add &figure=ID to the cue")
		default:
			c.refuse("there is no figure above it")
		}
	}
}

// checkCue requires that the figure has what the cue names. The session is at the figure's link,
// and may be left at another value.
func (d *Document) checkCue(c *cueLink, f *Figure, s *app.Session) {
	figure := "the figure on " + d.lineName(f.line)
	if c.move != "" && !f.isReadersAlone() {
		choice, err := f.choiceOfMove(s, c.move)
		if err != nil {
			c.refuse("%s %v", figure, err)
			return
		}
		c.Choice = choice
	}
	if err := f.checkMoment(s, Moment{Stop: c.Stop, From: c.From, Choice: c.Choice}); err != nil {
		c.refuse("%s %v", figure, err)
		return
	}
	stops := s.FigureReport().StopIDs()
	if slices.Index(stops, c.From) > slices.Index(stops, c.Stop) {
		c.refuse("%s comes after %s; %s has %s", c.From, c.Stop, figure, listed(stops))
	}
}
