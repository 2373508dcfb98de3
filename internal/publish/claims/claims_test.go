package claims

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestEveryClaimNamesBuiltInLessonsAndIsTranslated(t *testing.T) {
	require.NotEmpty(t, rows())
	for _, row := range rows() {
		named := strings.Split(strings.ReplaceAll(row[1], "`", ""), ", ")
		assert.Subset(t, assets.LessonNames(), named)
		assert.Regexp(t, "[а-я]", Claim{Said: row[2]}.In("ru").Truth, row[2])
	}
}
