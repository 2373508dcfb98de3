package plans

import "embed"

//go:embed *.md
var files embed.FS

// Names are those of the built-in plans, in the order of the book.
var Names = []string{"storage", "producer", "compaction-bug", "mirroring"}

// Text returns the Markdown of a built-in plan.
func Text(name string) (text []byte, found bool) {
	text, err := files.ReadFile(name + ".md")
	return text, err == nil
}
