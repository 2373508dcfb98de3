package site

import (
	"encoding/json"
	"slices"
	"strings"
)

// A recorded figure does not download lessonsFile, but its own lesson and the texts of its
// language. web/js/figure-content.js is the other side.

func singleLessonFile(id string) string { return id + ".lesson.gz" }

func languageFile(lang string) string { return "texts-" + lang + ".json.gz" }

// addFigureContent adds those files. That of a language also has the names of the lessons' files.
func (s site) addFigureContent(src sources, a *hashed) error {
	add := func(name string, value any) error {
		body, err := json.Marshal(value)
		if err != nil {
			return err
		}
		packed, err := compress(body, "gzip", standard.gzip)
		a.names[name] = s.packedAsset(name, packed, body)
		return err
	}
	files := map[string]string{}
	for _, l := range src.lessons {
		id := idOf(l)
		if err := add(singleLessonFile(id), l); err != nil {
			return err
		}
		files[id] = a.names[singleLessonFile(id)]
	}
	for _, lang := range languages {
		content := map[string]any{"texts": textsIn(lang, playerTexts(src.texts)), "files": files}
		if err := add(languageFile(lang), content); err != nil {
			return err
		}
	}
	return nil
}

// sharedTexts begins the keys of a forecast's picture. Package forecast reads them only once, for
// the figures of all languages.
const sharedTexts = "forecast."

// textsIn lets one language's texts stand for both, because errors ask for the English ones.
func textsIn(lang, texts string) string {
	var out strings.Builder
	key := ""
	for line := range strings.Lines(texts) {
		label, text, _ := strings.Cut(line, ":")
		switch {
		case strings.HasPrefix(line, "#") && label != "#file":
		case !slices.Contains(languages, label):
			key = line
			out.WriteString(line)
		case strings.HasPrefix(key, sharedTexts):
			out.WriteString(line)
		case label == lang:
			out.WriteString("all:" + text)
		}
	}
	return out.String()
}
