package site

import (
	"strings"

	"highwater/publish/article"
)

// recordedFigure is all that the site's own pages need of a block. The cache keeps it, so that a
// block that has not changed is neither checked nor played.
type recordedFigure struct {
	Lesson, Scene string
	// Markup and CueStills have rootMark in place of the way to the root of the site.
	Markup    string
	CueStills []string
	Files     map[string][]byte
	// OfCues and OfSteps are those of its files that only its cues, or only its steps, need.
	OfCues, OfSteps map[string]bool
	// Links has the link of each take, by the command of its value. The first has none.
	Links map[string]string
}

const rootMark = "root-of-the-site/"

// recordedFigureOf takes the only figure of a document that has been played.
func recordedFigureOf(doc *article.Document) recordedFigure {
	f := doc.Figures[0]
	r := recordedFigure{Lesson: f.Lesson, Scene: f.Scene(), Markup: f.Element(rootMark),
		CueStills: f.MomentStills(rootMark), Files: doc.Files(), Links: f.RecordedLinks,
		OfCues: map[string]bool{}, OfSteps: map[string]bool{}}
	for name := range r.Files {
		r.OfCues[name], r.OfSteps[name] = f.HoldsMoment(name), f.HoldsSteps(name)
	}
	return r
}

func (r recordedFigure) element(root string) string {
	return strings.ReplaceAll(r.Markup, rootMark, root)
}

func (r recordedFigure) cueStills(root string) (list []string) {
	for _, markup := range r.CueStills {
		list = append(list, strings.ReplaceAll(markup, rootMark, root))
	}
	return list
}
