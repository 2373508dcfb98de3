package app

import (
	"fmt"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/viz/font"
)

// MissingGlyphs reports each line of commands or texts with characters that the fonts lack.
func MissingGlyphs(l *lesson.Lesson, src []byte) []*lesson.Error {
	var list []*lesson.Error
	lines := strings.Split(lesson.Normalize(src), "\n")
	for _, b := range l.Blocks {
		end := b.At // of the command, which a backslash continues
		for end > 0 && end < len(lines) && strings.HasSuffix(lines[end-1], `\`) {
			end++
		}
		for n := max(b.At, 1); n <= min(end+len(b.Input), len(lines)); n++ {
			if missing := glyphsMissingIn(lines[n-1]); missing != "" {
				list = append(list, &lesson.Error{File: l.Name, Line: n, Err: fmt.Errorf(
					"the fonts lack %s; pictures show a box instead", missing)})
			}
		}
	}
	return list
}

func glyphsMissingIn(line string) string {
	const listedMax = 8
	var names []string
	for i, piece := range strings.Split(strings.TrimSpace(line), "`") {
		face := [...]font.Face{font.Sans, font.Mono}[i%2]
		for _, r := range piece {
			if font.Has(face, r) {
				continue
			}
			if name := fmt.Sprintf("%#U", r); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	if len(names) > listedMax {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:listedMax], ", "),
			len(names)-listedMax)
	}
	return strings.Join(names, ", ")
}
