package player

import (
	"sync"

	"highwater/book/lesson"
)

// lessonFiles keeps what the latest text under each file name was read as. A program that opens
// many sessions, as a site's builder does, gives all of them the same files.
var lessonFiles struct {
	sync.Mutex
	latest map[fileKey]lessonFile
}

type fileKey struct {
	name string
	skim bool
}

type lessonFile struct {
	text   string
	lesson lesson.Lesson
}

// readLesson parses or skims a file. The caller may set the result's fields, but must not change
// what they point to.
func readLesson(name, text string, skim bool) (*lesson.Lesson, error) {
	lessonFiles.Lock()
	defer lessonFiles.Unlock()
	key := fileKey{name: name, skim: skim}
	if file, known := lessonFiles.latest[key]; known && file.text == text {
		return &file.lesson, nil
	}
	read := lesson.Parse
	if skim {
		read = lesson.Skim
	}
	l, err := read(name, []byte(text))
	if err != nil {
		return nil, err
	}
	if lessonFiles.latest == nil {
		lessonFiles.latest = map[fileKey]lessonFile{}
	}
	lessonFiles.latest[key] = lessonFile{text: text, lesson: *l}
	return l, nil
}
