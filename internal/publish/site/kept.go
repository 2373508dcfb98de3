package site

import (
	"io/fs"
	"path"
	"strings"

	"highwater/core/lesson"
	"highwater/internal/course/published"
	"highwater/viz/app"
)

// keptDir has the archives with the lesson files of past releases.
const keptDir = "internal/course/published"

func readKeptLessons(files fs.FS) (map[string][]byte, error) {
	dir, err := fs.Sub(files, keptDir)
	if err != nil {
		return nil, err
	}
	return published.Unpack(dir)
}

// addRetiredLessons gives the site those that only a kept file has. They keep their pages, and are
// in no list.
func (src *sources) addRetiredLessons() {
	for _, file := range sorted(src.kept) {
		id := strings.TrimSuffix(path.Base(file), ".lesson")
		if name, text, isRetired := published.Retired(id); isRetired && src.lessonIndex(id) < 0 {
			src.lessons = append(src.lessons, app.Source{Name: name, Text: quiet(text)})
		}
	}
}

// isListed reports whether the authors' list has a lesson.
func isListed(id string) bool {
	_, _, isRetired := published.Retired(id)
	return !isRetired
}

// addKeptLessons adds the past versions of the site's built-in lessons, which the player downloads
// only for a link that needs one. It returns their names in assetDir by VERSION/ID.lesson.
func (s site) addKeptLessons(src sources) map[string]string {
	names := map[string]string{}
	for name, body := range src.kept {
		id := strings.TrimSuffix(path.Base(name), ".lesson")
		if src.lessonIndex(id) >= 0 && src.published[id] == "" {
			names[name] = s.asset(name, []byte(quiet(lesson.Normalize(body))))
		}
	}
	return names
}
