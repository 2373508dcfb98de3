package claims

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestEveryClaimNamesBuiltInLessonsAndIsTranslated(t *testing.T) {
	require.Len(t, all(), strings.Count(strings.ReplaceAll(russian, "\r", ""), "\n\n"))
	for _, c := range all() {
		assert.Subset(t, assets.LessonNames(), c.lessons)
		assert.Regexp(t, "[а-я]", c.In("ru").Truth, c.Name)
	}
}

func TestEvidenceInTheProjectExists(t *testing.T) {
	ownPath := regexp.MustCompile("`((?:tests|core|sim|docs)/[^`#]+)")
	for _, c := range all() {
		for _, path := range ownPath.FindAllStringSubmatch(c.Evidence, -1) {
			_, err := os.Stat("../../" + path[1])
			assert.NoError(t, err, c.Name)
		}
	}
}
