package lessonfile

import (
	"embed"
	"strings"
	"sync"

	"highwater/book/lesson"
)

// An example is a small lesson. Its commands are the lines of a history, in which a goal line takes
// the place of its stop. The outcome of that stop answers the question in its title.

// Example is a short history to start from. Its Text begins with its Title.
type Example struct {
	Title string `json:"title"`
	Text  string `json:"text"`
}

//go:embed examples
var exampleFiles embed.FS

// ExampleLessons are in the order of the list. The caller must not change them.
var ExampleLessons = sync.OnceValue(func() (list []*lesson.Lesson) {
	for _, name := range []string{"start", "compacted", "roll", "tombstone", "retention", "retry",
		"replica", "mirror", "transaction", "order"} {
		src, err := exampleFiles.ReadFile("examples/" + name + ".lesson")
		if err != nil {
			panic(err) // the files are embedded
		}
		l, err := lesson.Parse(name, src)
		if err != nil {
			panic(err)
		}
		list = append(list, l)
	}
	return list
})

// Examples returns their lines, under titles in a language. The sandbox starts with the first.
func Examples(lang string) (list []Example) {
	for _, l := range ExampleLessons() {
		lines := []string{"# " + l.Title.In(lang)}
		for _, b := range l.Blocks[1:] {
			switch b.Verb {
			case "say":
				lines = append(lines, "goal "+l.ID)
			case "outcome":
			default:
				lines = append(lines, b.Text)
			}
		}
		text := strings.Join(lines, "\n") + "\n"
		list = append(list, Example{Title: l.Title.In(lang), Text: text})
	}
	return list
}
