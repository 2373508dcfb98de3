package article

import (
	"strings"

	"github.com/yuin/goldmark/ast"
)

// Outline is what a table of contents needs of a document. It takes no playing.
type Outline struct {
	Sections []Section
	Words    int      // of its prose
	Minutes  int      // that it is said to take
	Links    []string // their destinations
}

// Section begins with the title, or a heading of the second level.
type Section struct {
	ID, Title string
	Scenes    []string // of its figures, as LESSON/SCENE
}

// A reader's pace.
const wordsPerMinute, figuresPerMinute = 200, 2

// Outline must be called before HTML.
func (d *Document) Outline() (o Outline) {
	scenes := map[ast.Node]string{}
	for _, f := range d.Figures {
		scenes[f.node] = f.Scene()
	}
	_ = ast.Walk(d.root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Text:
			o.Words += len(strings.Fields(string(n.Value(d.body))))
		case *ast.Link:
			o.Links = append(o.Links, string(n.Destination))
		case *ast.Heading:
			if id, ok := n.AttributeString("id"); ok && n.Level <= 2 {
				o.Sections = append(o.Sections,
					Section{ID: string(id.([]byte)), Title: string(n.Lines().Value(d.body))})
			}
		}
		if last := len(o.Sections) - 1; scenes[n] != "" && last >= 0 {
			o.Sections[last].Scenes = append(o.Sections[last].Scenes, scenes[n])
		}
		return ast.WalkContinue, nil
	})
	o.Minutes = o.Words/wordsPerMinute + len(d.Figures)/figuresPerMinute + 1
	return o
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
