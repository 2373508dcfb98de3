package article

import (
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// Outline is what a table of contents needs of a document. It takes no playing.
type Outline struct {
	Sections []Section
	Words    int      // of its prose, with the asides closed
	Minutes  int      // that it is said to take
	Links    []string // their destinations
}

// Section begins with the title, a heading of the second level, or that of an aside.
type Section struct {
	ID, Title string
	Scenes    []string // of its own figures, as LESSON/SCENE
	Asides    []Section
	// HasGame is set if one of its figures is no scene. In the book, that is a machine or a level.
	HasGame bool
}

// A reader's pace.
const wordsPerMinute, figuresPerMinute, minutesPerLevel = 200, 2, 5

// Outline must be called before HTML.
func (d *Document) Outline() (o Outline) {
	figures, shown := map[ast.Node]*Figure{}, 0
	for _, f := range d.Figures {
		figures[f.node] = f
		if f.Aside == "" {
			shown++
		}
	}
	current, inAside := &Section{}, false
	d.eachNode(func(n ast.Node) {
		if !inAside {
			for _, words := range wordsIn(n) {
				o.Words += len(strings.Fields(words.Str(d.body)))
			}
		}
		switch n := n.(type) {
		case *ast.Link:
			o.Links = append(o.Links, n.Destination.Str(d.body))
		case *ast.Heading:
			current, inAside = o.begin(n, d.sourceOf(n)), isAside(n)
		}
		if f := figures[n]; f != nil && f.Scene() != "" {
			current.Scenes = append(current.Scenes, f.Scene())
		} else if f != nil {
			current.HasGame = true
		}
	})
	o.Minutes = o.Words/wordsPerMinute + shown/figuresPerMinute + 1
	if d.ending() != nil { // its figures are levels
		o.Minutes += shown * minutesPerLevel
	}
	return o
}

// begin returns the section or the aside that the text under a heading belongs to.
func (o *Outline) begin(heading *ast.Heading, title string) *Section {
	fresh := Section{ID: attribute(heading, "id"), Title: title}
	if heading.Level <= sectionLevel {
		o.Sections = append(o.Sections, fresh)
	}
	if len(o.Sections) == 0 {
		return &fresh
	}
	section := &o.Sections[len(o.Sections)-1]
	if !isAside(heading) {
		return section
	}
	section.Asides = append(section.Asides, fresh)
	return &section.Asides[len(section.Asides)-1]
}

// Scenes lists those of all sections.
func (o Outline) Scenes() (scenes []string) {
	for _, section := range o.Sections {
		scenes = append(scenes, section.Scenes...)
	}
	return scenes
}

// Scene names what a figure shows, as LESSON/SCENE. It is empty unless that is a scene.
func (f *Figure) Scene() string {
	if f.value("scene") == "" {
		return ""
	}
	return f.value("lesson") + "/" + f.value("scene")
}
