package chapters

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

var (
	sceneOfBlock = regexp.MustCompile(`(?s)lesson: (\S+).*scene: (\S+)`)
	sceneEnd     = regexp.MustCompile(`\n(scene|sandbox|say .*advice)\b`)
	// articleOnly matches the texts of a stop that only the variant for an article has.
	articleOnly  = regexp.MustCompile(`when story=article\n((line|watch) .*\n)+`)
	ownLine      = regexp.MustCompile(`(?m)^line .*`)
	abbreviation = regexp.MustCompile(`\b[A-Z]{3,4}\b`)
)

// linesOf joins the lines of a block's scene, under all values of its control.
func linesOf(t *testing.T, block, lang string) string {
	named := sceneOfBlock.FindStringSubmatch(block)
	if named == nil {
		return ""
	}
	around := regexp.MustCompile(`\nscene `+named[2]+`\s`).Split(string(readLesson(t, named[1])), 2)
	require.Len(t, around, 2, block)
	scene := sceneEnd.Split(around[1], 2)[0]
	if !strings.Contains(block, "variant: article") {
		scene = articleOnly.ReplaceAllString(scene, "")
	}
	lines := ownLine.FindAllString(block, -1)
	text := regexp.MustCompile(`(?m)^(line|watch) ` + lang + `: .*`)
	for stop := range strings.SplitSeq(scene, " at=") {
		id, _, _ := strings.Cut(stop, " ")
		isReplaced := strings.Contains(strings.ReplaceAll(block, ":", " "), "\nline "+id+" ")
		for _, found := range text.FindAllStringSubmatch(stop, -1) {
			if found[1] == "watch" || !isReplaced {
				lines = append(lines, found[0])
			}
		}
	}
	return strings.Join(lines, "\n")
}

// A picture can show what a word means before the prose names it, but not what its letters mean.
func TestALineUsesOnlyAbbreviationsThatTheBookHasIntroduced(t *testing.T) {
	for _, lang := range languages {
		above, checked := "", 0
		// No subtests: a run that chose one chapter would lack the prose before it.
		for _, chapter := range course.Builtin().Chapters() {
			source := string(readChapter(t, chapter.ID, lang).Source())
			prose := figureBlock.Split(source, -1)
			for i, block := range figureBlock.FindAllString(source, -1) {
				above += prose[i]
				for _, term := range abbreviation.FindAllString(linesOf(t, block, lang), -1) {
					assert.True(t, strings.Contains(above, term), "%s, %s:\n%s", term, lang, block)
					checked++
				}
			}
			above += prose[len(prose)-1]
		}
		assert.Positive(t, checked)
	}
}
