package desktop

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/publish/picture"
	"highwater/publish/savefile"
	"highwater/viz/app"
)

var pictureFormats = []string{"png", "svg", "gif"}

func (a *App) pictureActions() (list []action) {
	for _, format := range pictureFormats {
		list = append(list, action{run: func() { a.savePicture(format) },
			label: a.say("desktop.save-as", "format", strings.ToUpper(format)) + "…"})
	}
	list[0].keys, list[0].apart = "Ctrl S", true
	return list
}

// snapshot identifies a moment, so that another goroutine can render it in its own session.
type snapshot struct {
	builtIn      []app.Source
	own          *app.Source
	lesson, link string
}

// savePicture saves the current moment. An extension that the user types overrides the format.
func (a *App) savePicture(format string) {
	if a.refusesToShare() {
		return
	}
	status := a.session.Status()
	moment := snapshot{builtIn: a.sources, lesson: status.Lesson, link: status.Link}
	if file := a.ownLessons[status.Lesson]; file != nil {
		moment.own = &file.source
	}
	write := func(path string) {
		a.background(a.say("desktop.saving"), func() func() {
			if err := moment.write(path); err != nil {
				return func() { a.showError(a.say("desktop.save-failed"), err) }
			}
			return func() { a.notify(a.say("desktop.saved", "path", path)) }
		})
	}
	a.choose(FileRequest{Mode: SaveFile,
		Title: a.say("desktop.save-as", "format", strings.ToUpper(format)),
		Name:  strings.TrimSuffix(status.Lesson+"-"+status.Stop, "-") + "." + format,
	}, func(path string) {
		if slices.Contains(pictureFormats, formatOf(path)) {
			write(path)
		} else {
			a.confirmReplace(path+"."+format, write)
		}
	})
}

func formatOf(path string) string {
	return strings.ToLower(strings.TrimPrefix(filepath.Ext(path), "."))
}

func (m snapshot) write(path string) error {
	s, err := app.New(app.Options{Lessons: m.builtIn, Texts: assets.Texts, Start: m.lesson,
		Chrome: app.Plate, Sandbox: true})
	if err != nil {
		return err
	}
	if m.own != nil {
		if err := s.OpenLesson(*m.own); err != nil {
			return err
		}
	}
	if err := s.OpenLink(m.link); err != nil {
		return err
	}
	options := picture.Options{Format: formatOf(path), Width: 1200, Height: 675, Scale: 2}
	if options.Format == "gif" {
		options.Scale = 1
	}
	var image bytes.Buffer
	if err := picture.Write(&image, s, options); err != nil {
		return err
	}
	return savefile.Write(path, image.Bytes(), 0o666)
}
