package published

import (
	_ "embed" // for the scripts
	"strings"

	"highwater/core/lesson"
)

var (
	//go:embed v1.txt
	version1 string
	//go:embed v2.txt
	version2 string
	//go:embed v4.txt
	version4 string
)

// Lessons returns a lesson as links of versions 2 and 1 knew it. The texts are placeholders.
func Lessons(id string) ([]*lesson.Lesson, error) { return find(id, version2, version1) }

// AllLessons also has, first, the lesson of version 4, if its commands have changed since.
func AllLessons(id string) ([]*lesson.Lesson, error) {
	return find(id, version4, version2, version1)
}

func find(id string, releases ...string) (out []*lesson.Lesson, err error) {
	for _, release := range releases {
		for script := range strings.SplitSeq(strings.ReplaceAll(release, "\r", ""), "\n\n") {
			if !strings.HasPrefix(script, "lesson id="+id+" ") {
				continue
			}
			l, err := lesson.Parse(id, lessonFile(script))
			if err != nil {
				return nil, err
			}
			out = append(out, l)
		}
	}
	return out, nil
}

// lessonFile expands a script to the lesson file format.
func lessonFile(script string) []byte {
	var blocks []lesson.Told
	for text := range strings.SplitSeq(strings.TrimSpace(script), "\n") {
		switch verb, _, _ := strings.Cut(text, " "); verb {
		case "":
			blocks[len(blocks)-1].Line += "\n" + text
		case "lesson", "param", "variant", "say", "sandbox":
			blocks = append(blocks, lesson.Told{Line: text, Say: lesson.Say{RU: "-", EN: "-"}})
		default:
			blocks = append(blocks, lesson.Told{Line: text})
		}
	}
	return []byte(lesson.Write(blocks))
}
