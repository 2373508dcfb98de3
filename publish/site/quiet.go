package site

import "strings"

// lessonsFile holds all lessons and texts. The page downloads it beside the program, so that an
// edit neither recompiles the program nor makes readers download it again.
const lessonsFile = "lessons.json"

// quiet is a lesson without comments and without output: what stands between a line ---- and the
// next empty line, or, if it has empty lines itself, between two of them and two more.
func quiet(text string) string {
	const rule = "----"
	var out []string
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		if strings.HasPrefix(lines[i], "#") {
			continue
		}
		out = append(out, lines[i])
		if lines[i] != rule {
			continue
		}
		if i+1 < len(lines) && lines[i+1] == rule {
			for i += 2; i+1 < len(lines) && (lines[i] != rule || lines[i+1] != rule); i++ {
			}
			i++
			continue
		}
		for i+1 < len(lines) && lines[i+1] != "" {
			i++
		}
	}
	return strings.Join(out, "\n")
}
