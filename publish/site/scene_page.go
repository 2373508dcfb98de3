package site

import (
	"encoding/json"
	"html/template"
	"path"
	"slices"

	"highwater/book/lesson"
	"highwater/book/lessonsearch"
)

// scenePage is the data of web/scene.html, the one page that shows any scene.
type scenePage struct {
	frontPage
	Library string // libraryLesson by id, as JSON
}

// libraryLesson is what web/js/scene.js knows of a lesson before the simulator has arrived.
type libraryLesson struct {
	Title  string         `json:"title"`
	Scenes []libraryScene `json:"scenes"`
	// IsRecorded is set if its folder has recordedScenesFile.
	IsRecorded bool `json:"isRecorded"`
}

// libraryScene has a heading and an address if the book draws it.
type libraryScene struct {
	Name    string   `json:"name"`
	Stops   []string `json:"stops"`
	Heading string   `json:"heading,omitempty"`
	Address string   `json:"address,omitempty"`
}

func scenePageOf(lang string) string { return path.Join(lang, lessonsearch.ScenePage) + "/" }

func (s site) addScenePage(t *template.Template, base sheet) error {
	p := scenePage{frontPage: sidePage(base, lessonsearch.ScenePage)}
	library := map[string]libraryLesson{}
	for _, l := range base.guide.parsed {
		if !base.hasLesson(l.ID) || !base.isInLibrary(l.ID) {
			continue
		}
		scenes, err := base.guide.book.ScenesOf(l)
		if err != nil {
			return err
		}
		entry := libraryLesson{Title: plain(l.Title.In(base.Lang)),
			IsRecorded: len(base.lessons.scenes[base.Lang][l.ID]) > 0}
		if entry.IsRecorded {
			if err := s.addRecordedScenes(p.sheet, l.ID); err != nil {
				return err
			}
		}
		for _, scene := range scenes {
			listed := libraryScene{Name: scene.Name, Stops: scene.Stops}
			if section := scene.Section; section != nil && base.hasStills(base.Lang) {
				listed.Heading = plain(section.Title.In(base.Lang))
				listed.Address = section.Address(base.Lang)
			}
			entry.Scenes = append(entry.Scenes, listed)
		}
		library[l.ID] = entry
	}
	table, err := json.Marshal(library)
	if err != nil {
		return err
	}
	p.Library = string(table)
	return s.render(t, p, scenePageOf(base.Lang)+"index.html")
}

// isInLibrary reports whether a lesson is built in and has scenes, which its links then lead to.
func (p sheet) isInLibrary(id string) bool {
	return p.published[id] == "" && slices.ContainsFunc(p.guide.parsed,
		func(l *lesson.Lesson) bool { return l.ID == id && lessonsearch.HasScenes(l) })
}

// homeOf leads from the directory of a language to the section that draws a lesson. It may be "".
func (p sheet) homeOf(id string) string {
	section := p.guide.book.Find(lessonsearch.Place{Lesson: id})
	if section == nil || p.published[id] != "" || !p.hasStills(p.Lang) {
		return ""
	}
	return section.Address(p.Lang)
}
