package site

import (
	"io/fs"
	"path"
	"strings"

	"highwater/core/lesson"
)

// keptDir has the lesson files of past releases, as VERSION/ID.lesson.
const keptDir = "internal/course/published/lessons/"

func (r *fileReader) keptLessons() map[string][]byte {
	names, _ := fs.Glob(r.FS, keptDir+"*/*.lesson") // the only error is a malformed pattern
	files := map[string][]byte{}
	for _, name := range names {
		files[strings.TrimPrefix(name, keptDir)] = r.file(name)
	}
	return files
}

// addKeptLessons adds the past versions of the site's built-in lessons, which the player downloads
// only for a link that needs one. It returns their names in assetDir by their paths in keptDir.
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
