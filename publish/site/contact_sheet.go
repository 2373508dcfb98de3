package site

import (
	"cmp"
	"fmt"
	"html/template"
	"path"

	"highwater/publish/contactsheet"
	"highwater/publish/inventory"
)

// contactSheetFile lies beside a lesson's stills. A folder could be that of a stop.
const contactSheetFile = "sheet.html"

// contactSheetPage is the data of web/contact-sheet.html.
type contactSheetPage struct {
	sheet
	contactsheet.Sheet
}

// HasContactSheet reports whether the lessons of the page's language have one.
func (p sheet) HasContactSheet() bool { return !p.forArticle && !p.Lean && p.hasStills(p.Lang) }

// How tells how to use the blocks.
func (p contactSheetPage) How() (template.HTML, error) {
	text, err := p.Text("sheet.how")
	naming, namingErr := p.Text("sheet.naming")
	return rich(text + " " + naming), cmp.Or(err, namingErr)
}

// sceneWidths are those of a published figure, in points.
var sceneWidths = []int{720, 360}

// Widths are those of a scene's stills.
func (contactSheetPage) Widths() []int { return sceneWidths }

// Still is the file of a scene in the default variant. It is named after its first stop.
func (contactSheetPage) Still(scene contactsheet.Scene, width int) string {
	return fmt.Sprintf("%s.scene.%d.svg", scene.Stops[0].ID, width)
}

// addSceneStills draws the scenes of a lesson's default variant as bare figures, and gives
// its account the sheet.
func (s site) addSceneStills(draw *studio, p still, runs []contactsheet.Run, a *account) error {
	if draw.content.Lean {
		return nil
	}
	source := p.lesson
	if file := draw.ownFiles[p.lesson]; file != "" {
		source = path.Base(file)
	}
	a.Sheet = contactsheet.New(source, runs, p.lang)
	if !draw.onDemand { // the studios work in parallel, unlike the pages
		if err := draw.list(&a.Sheet); err != nil {
			return err
		}
	}
	for _, scene := range a.Sheet.Variants[0].Scenes {
		if scene.Block == "" {
			continue
		}
		for _, width := range sceneWidths {
			f, err := draw.file(".svg", func() ([]byte, error) {
				return draw.bare(p, scene.Keys, float32(width))
			})
			if err != nil {
				return err
			}
			s[path.Join(p.lang, p.lesson, contactSheetPage{}.Still(scene, width))] = &f
		}
	}
	return nil
}

// list completes a sheet. It plays each figure once for all languages.
func (s *studio) list(sheet *contactsheet.Sheet) error {
	return sheet.List(func(link string) (*inventory.List, error) {
		if s.lists[link] != nil {
			return s.lists[link], nil
		}
		p := still{lang: "en", theme: "light", lesson: sheet.Lesson, shape: figureShape}
		session, err := s.at(p)
		if err != nil {
			return nil, err
		}
		s.open[p.shape.chrome].link = "" // the next still opens it afresh
		s.lists[link], err = inventory.Of(session, link)
		return s.lists[link], err
	})
}

// addContactSheets renders the contact sheet of every lesson.
func (s site) addContactSheets(t *template.Template, base sheet) error {
	base.Up = "../../"
	if !base.HasContactSheet() {
		return nil
	}
	for _, l := range base.lessons.byLang[base.Lang] {
		target := l.Href + contactSheetFile
		build := func(s site) error {
			a, err := l.play()
			if err != nil {
				return err
			}
			page := contactSheetPage{base, a.Sheet}
			if base.schedule.onRequest {
				l.studio.mu.Lock()
				defer l.studio.mu.Unlock()
				if err := l.studio.list(&page.Sheet); err != nil {
					return err
				}
			}
			return s.render(t, page, target)
		}
		if err := base.schedule.add(s, build, target); err != nil {
			return err
		}
	}
	return nil
}
