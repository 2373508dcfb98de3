package box

import (
	"regexp"
	"strings"
)

var (
	hunkHeader = regexp.MustCompile(`(?m)^(@@ -\d.* @@|` + "```diff)")
	addedLine  = regexp.MustCompile(`(?m)^\+[ \t]*[\w"'-][\w."' -]*[=:]`)
)

// afterDiff is the new side of a diff, with its lines where they were. Other text stays as it is.
// Without a header, a minus may begin an item of a list, so only the pluses go.
func afterDiff(text string) string {
	lines, inHunk := strings.Split(text, "\n"), false
	for i, line := range lines {
		switch {
		case hunkHeader.MatchString(line):
			lines[i], inHunk = "", true
		case inHunk && strings.HasPrefix(line, "-"):
			lines[i] = ""
		case inHunk && strings.HasPrefix(line, "+"), addedLine.MatchString(line):
			lines[i] = " " + line[1:]
		case line != "" && line[0] != ' ':
			inHunk = false
		}
	}
	return strings.Join(lines, "\n")
}
