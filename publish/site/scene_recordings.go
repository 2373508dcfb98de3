package site

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"

	"highwater/book/lesson"
	"highwater/book/lessonsearch"
	"highwater/book/link"
)

// recordedScenesFile lies in a lesson's folder. With it, the page of a scene plays without the
// simulator; web/js/scene-recordings.js is the other side.
const recordedScenesFile = "scenes.json"

// recordedScene is an item of that file: a figure, and the links that it can show.
type recordedScene struct {
	Markup string `json:"markup"`
	// Values has, for each link, the command of the control's value. The figure's own has none.
	Values map[string]string `json:"values"`
}

// sceneBlock is a block that the page of a scene can show.
type sceneBlock struct {
	key   blockKey
	scene string
	// isPlain is set if it shows the scene as its lesson has it.
	isPlain bool
}

// sceneLibrary has the blocks of every scene, by language and lesson.
type sceneLibrary map[string]map[string][]sceneBlock

// sceneBlocks lists, by lesson, the chapters' figures in a language, and a block for each scene
// that none of those shows as its lesson has it.
func sceneBlocks(src sources, lang string) (map[string][]sceneBlock, error) {
	blocks := map[string][]sceneBlock{}
	if !src.hasStills(lang) {
		return blocks, nil
	}
	inChapters := map[string][]blockKey{}
	for _, name := range src.articles() {
		doc, err := src.docs.parse(articleSource(name, lang))
		if err != nil {
			return nil, err
		}
		for _, f := range doc.Figures {
			inChapters[f.Scene()] = append(inChapters[f.Scene()], chapterBlock(lang, f))
		}
	}
	for _, source := range src.lessons {
		l, err := lesson.Parse(source.Name, []byte(source.Text))
		if err != nil {
			return nil, err
		}
		if src.published[l.ID] != "" || !lessonsearch.HasScenes(l) {
			continue
		}
		scenes, err := lessonsearch.Book{}.ScenesOf(l)
		if err != nil {
			return nil, err
		}
		for _, scene := range scenes {
			blocks[l.ID] = append(blocks[l.ID],
				blocksOfScene(l.ID, scene.Name, lang, inChapters[l.ID+"/"+scene.Name])...)
		}
	}
	return blocks, nil
}

func blocksOfScene(id, scene, lang string, inChapters []blockKey) (blocks []sceneBlock) {
	plain := fmt.Sprintf("```highwater\nlesson: %s\nscene: %s\nlines: titles\n```", id, scene)
	for _, key := range inChapters {
		blocks = append(blocks, sceneBlock{key: key, scene: scene, isPlain: key.source == plain})
	}
	if slices.ContainsFunc(blocks, func(b sceneBlock) bool { return b.isPlain }) {
		return blocks
	}
	key := blockKey{lang: lang, source: plain, isOfLibrary: true}
	return append(blocks, sceneBlock{key: key, scene: scene, isPlain: true})
}

func (s site) addRecordedScenes(base sheet, id string) error {
	name := path.Join(base.Lang, id, recordedScenesFile)
	build := func(s site) error {
		var list []recordedScene
		for _, block := range base.lessons.scenes[base.Lang][id] {
			f, err := s.addFigure(base, block.key)
			if err != nil {
				return err
			}
			scene := recordedScene{Markup: f.element(base.Up), Values: map[string]string{}}
			for value, keys := range f.Links {
				scene.Values[keys+"&scene="+block.scene] = value
			}
			if block.isPlain && len(f.Links) > 0 {
				scene.Values[link.To(id).With("scene", block.scene).String()] = ""
			}
			list = append(list, scene)
		}
		body, err := json.Marshal(list)
		s.page(name, body)
		return err
	}
	return base.schedule.add(s, build, name)
}
