package site

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
)

// chapterList lies beside a chapter's page and the front page, and holds its chapterFiles.
const chapterList = "offline-files.json"

// chapterFiles is what a chapter needs offline, by paths from the root. web/keeper.js reads it.
type chapterFiles struct {
	// Page has its scripts and style sheets, and the stills and recordings of its figures.
	Page []string `json:"page"`
	// Stills has those of its cues, with their motion.
	Stills []string `json:"stills"`
	// Simulator has what its figures need to run live and in full screen, besides the Program and
	// its frame.
	Simulator []string `json:"simulator"`
	Program   string   `json:"program"`
	Delivery  delivery `json:"delivery"`
}

var scriptOrStyleRef = regexp.MustCompile(`"[./]*(` + assetDir + `/[^"]+\.(?:js|css))"`)

func scriptsAndStyles(page *file) (names []string) {
	for _, m := range scriptOrStyleRef.FindAllSubmatch(page.body, -1) {
		names = append(names, string(m[1]))
	}
	return names
}

// addChapterList needs the chapter's page, that of a scene and the simulator's frame in the site.
func (s site) addChapterList(p chapterPage) error {
	page, frame := s[p.Chapter.Href+"index.html"], s[simulatorFrame]
	fullScreen := append(scriptsAndStyles(s[scenePageOf(p.Lang)+"index.html"]), scenePageOf(p.Lang))
	asset := func(name string) string { return path.Join(assetDir, p.names[name]) }
	build := func(to site) error {
		list := chapterFiles{Program: asset(svgProgram), Delivery: p.Delivery, Stills: []string{},
			Page:      append(scriptsAndStyles(page), embedScript, figureStyles),
			Simulator: append(scriptsAndStyles(frame), asset(languageFile(p.Lang)))}
		list.Simulator = append(list.Simulator, fullScreen...)
		isOfCue := map[string]bool{}
		for _, block := range p.Chapter.doc.Figures {
			f, err := to.addFigure(p.sheet, chapterBlock(p.Lang, block))
			if err != nil {
				return err
			}
			for name := range f.Files {
				// Steps are fetched when they are asked for. Offline, the simulator plays them.
				if !f.OfSteps[name] {
					isOfCue[name] = isOfCue[name] || f.OfCues[name]
				}
			}
			if name := asset(singleLessonFile(f.Lesson)); !slices.Contains(list.Simulator, name) {
				list.Simulator = append(list.Simulator, name)
			}
		}
		for _, name := range sorted(isOfCue) {
			if isOfCue[name] {
				list.Stills = append(list.Stills, name)
			} else {
				list.Page = append(list.Page, name)
			}
		}
		body, err := json.Marshal(list)
		to.page(p.Chapter.Href+chapterList, body)
		return err
	}
	return p.schedule.add(s, build, p.Chapter.Href+chapterList)
}

// addFrontList lets the front page be kept with a chapter. It needs that page and its figure.
func (s site) addFrontList(p frontPage) error {
	list := chapterFiles{Stills: []string{}, Simulator: []string{},
		Page: append(scriptsAndStyles(s[p.Lang+"/index.html"]), embedScript, figureStyles)}
	for _, name := range sorted(p.Figure.Files) {
		if !p.Figure.OfSteps[name] {
			list.Page = append(list.Page, name)
		}
	}
	body, err := json.Marshal(list)
	s.page(path.Join(p.Lang, chapterList), body)
	return err
}

// listedChapters returns the addresses of the pages that have a chapterList.
func (s site) listedChapters() []string {
	pages := []string{}
	for _, name := range sorted(s) {
		if dir, base := path.Split(name); base == chapterList {
			pages = append(pages, dir)
		}
	}
	return pages
}
