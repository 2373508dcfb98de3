package site

import (
	"io/fs"
	"path"
	"strings"

	"highwater/core/lesson"
	"highwater/internal/course/published"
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
