package quantity

import (
	"slices"
	"strings"
)

// Bare removes a trailing comment and quotes from a config's value.
func Bare(text string) string {
	if before, _, found := strings.Cut(text, "#"); found && strings.TrimSpace(before) != "" {
		text = before
	}
	return strings.Trim(strings.TrimSpace(text), `"'`)
}

// IsUnlimited reports whether a text is a word for "no limit".
func IsUnlimited(text string) bool {
	words := []string{"unlimited", "forever", "∞", "без лимита"}
	return slices.Contains(words, strings.ToLower(text))
}

// ParseMinutes reads a number of minutes, or a time with a unit.
func ParseMinutes(text string) (int64, bool) { return parseMultiple(text, minute) }

// ParseHours reads a number of hours, or a time with a unit.
func ParseHours(text string) (int64, bool) { return parseMultiple(text, hour) }

func parseMultiple(text string, step int64) (int64, bool) {
	if n, ok := Count.Parse(text); ok {
		return n, true
	}
	ms, ok := Time.Parse(text)
	return ms / step, ok && ms%step == 0
}

// ParseMillionths reads 0.5, 0,5 or 50 %. Like the simulator, it drops digits after the sixth.
func ParseMillionths(text string) (int64, bool) {
	text, percent := strings.CutSuffix(text, "%")
	whole, fraction, _ := strings.Cut(strings.Replace(strings.TrimSpace(text), ",", ".", 1), ".")
	if whole+fraction == "" || strings.Trim(whole+fraction, "0123456789") != "" {
		return 0, false
	}
	places := 6
	if percent {
		places = 4
	}
	return Count.Parse(whole + (fraction + "000000")[:places])
}

// ParsePolicy reads a cleanup.policy as a list of "compact" and "delete". It takes brackets, quotes
// and the constants of cloud providers, such as CLEANUP_POLICY_COMPACT_AND_DELETE.
func ParsePolicy(text string) (policies []string, ok bool) {
	text = strings.TrimPrefix(strings.ToLower(text), "cleanup_policy_")
	text = strings.Replace(text, "_and_", ",", 1)
	separates := func(r rune) bool { return strings.ContainsRune(`,_+ []"'`, r) }
	policies = strings.FieldsFunc(text, separates)
	unknown := func(word string) bool { return word != "compact" && word != "delete" }
	return policies, len(policies) > 0 && !slices.ContainsFunc(policies, unknown)
}
