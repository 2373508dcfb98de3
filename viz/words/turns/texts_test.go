package turns_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/why"
)

// found lists the first group of each match in a file of the project.
func found(t *testing.T, file, pattern string) (list []string) {
	text, err := os.ReadFile("../../../" + file)
	require.NoError(t, err)
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
		list = append(list, m[1])
	}
	require.NotEmpty(t, list, file)
	return list
}

func TestEveryExplanationNamesADeclaredCondition(t *testing.T) {
	const declared = "explain/conversation/names.go"
	names := found(t, declared, `Name += "(.*)"`)
	conditions := slices.Concat(found(t, declared, `Case += "(.*)"`),
		found(t, "core/decision/verdict.go", `Verdict += "(.*)"`),
		found(t, "assets/texts/events.txt", `(?m)^event\.(\S+)`),
		strings.Fields("none log-alignment epoch-fencing mirroring pausing paused stopped"))
	for _, reason := range why.All() {
		conditions = append(conditions, reason.Key())
	}
	const explanation = `(?m)^turn\.(\S+)-(?:says|repeats)\b`
	for _, key := range slices.Concat(found(t, "assets/texts/turns.txt", explanation),
		found(t, "assets/texts/turns-groups.txt", explanation)) {
		assert.True(t, slices.ContainsFunc(names, func(name string) bool {
			condition, isOwn := strings.CutPrefix(key, name+"-")
			return isOwn && (slices.Contains(conditions, condition) ||
				name == "time" && slices.Contains(names, condition))
		}), "%s is never said", key)
	}
}

func TestEveryComparisonNamesItsNumbers(t *testing.T) {
	wordless := []string{"uncleanable", "unclean"}
	for _, rule := range found(t, "core/decision/rule.go", `Rule += "(.*)"`) {
		assert.NotEqual(t, slices.Contains(wordless, rule), texts(t).Has("turn.test-"+rule), rule)
	}
	for _, forms := range found(t, "assets/texts/turns.txt", `(?m)^turn\.test-.*\n((?:.+\n)+)`) {
		assert.NotRegexp(t, `(?m)(^\w+:|[<>≤≥=≠]) \{`, forms, "a bare number")
	}
}

func TestEveryShownFieldHasItsMeaning(t *testing.T) {
	for _, file := range []string{"request.go", "response.go", "fetch.go", "mirror.go",
		"member.go"} {
		for _, name := range found(t, "explain/protocol/"+file,
			`(?:field|deciding)\("([\w.]+)",`) {
			key := "meaning." + strings.ToLower(strings.ReplaceAll(name, ".", "-"))
			assert.True(t, texts(t).Has(key), "assets/texts/fields.txt lacks %s", key)
		}
	}
}
