package site

import (
	"fmt"
	"html/template"
	"path"
	"slices"

	"highwater/publish/article"
)

// addSceneOrPlace returns the markup of a figure. The server sends a placeholder at once instead,
// and records the figure when web/js/awaited.js asks for the file beside the page.
func (s site) addSceneOrPlace(t *template.Template, base sheet, block blockKey,
	file string) (string, error) {
	if !base.schedule.onRequest {
		return s.addScene(t, base, block)
	}
	build := func(s site) error {
		markup, err := s.addScene(t, base, block)
		if err != nil {
			return err
		}
		var stills []string
		if block.moments != "" { // any other block's own are in its markup
			stills, err = s.addCueStills(base, block)
		}
		for _, still := range stills {
			markup += "<template>" + still + "</template>"
		}
		s.page(file, []byte(colourCustomers(markup)))
		return err
	}
	if err := base.schedule.add(s, build, file); err != nil {
		return "", err
	}
	return execute(t, "awaited", map[string]any{"Page": base, "Name": path.Base(file)})
}

// addCueStillsOrPlaces is addSceneOrPlace for the stills of a figure, which come in its file.
func (s site) addCueStillsOrPlaces(base sheet, f *article.Figure, file string) ([]string, error) {
	if !base.schedule.onRequest {
		return s.addCueStills(base, chapterBlock(base.Lang, f))
	}
	place := fmt.Sprintf(`<span data-still-from="%s"></span>`, path.Base(file))
	return slices.Repeat([]string{place}, len(f.Moments)), nil
}

func (s site) addCueStills(base sheet, block blockKey) ([]string, error) {
	f, err := s.addFigure(base, block)
	if err != nil {
		return nil, err
	}
	return f.cueStills(base.Up), nil
}

func (s site) addScene(t *template.Template, base sheet, block blockKey) (string, error) {
	f, err := s.addFigure(base, block)
	if err != nil {
		return "", err
	}
	figure, err := base.figureWithSource(t, f.element(base.Up), block.source)
	if err != nil {
		return "", err
	}
	return execute(t, "scene", map[string]any{"Scene": f.Scene, "Figure": template.HTML(figure)})
}
