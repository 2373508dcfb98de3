//go:build full

package chapters

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The format of the claims is in testdata/README.md.
func TestChapterNumbersAreClaimed(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		paragraphs, _ := paragraphsOf(t, name, "en")
		chapter := strings.Join(paragraphs, "\n")
		file := "testdata/" + name + ".txt"
		claims, err := os.ReadFile(file)
		require.NoError(t, err)
		unclaimed := numbersIn(chapter)
		var place moment
		for i, line := range strings.Split(string(claims), "\n") {
			if link, ok := strings.CutPrefix(line, "at "); ok && !strings.Contains(line, " | ") {
				place = openMoment(t, link)
			} else if line != "" && !strings.HasPrefix(line, "# ") {
				phrase, sources, _ := strings.Cut(line, " | ")
				where := fmt.Sprintf("%s:%d: %s", file, i+1, phrase)
				if err := place.check(phrase, sources); err != nil {
					t.Errorf("%s: %v", where, err)
				}
				before := len(unclaimed)
				unclaimed = withoutPhrase(unclaimed, chapter, phrase)
				if len(unclaimed) == before {
					t.Errorf("%s: claims no number of the chapter", where)
				}
			}
		}
		for _, n := range unclaimed {
			t.Errorf("%s is not claimed: …%s…", n.value,
				chapter[max(n.at-30, 0):min(n.at+30, len(chapter))])
		}
	})
}
