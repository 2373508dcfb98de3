package configvalue

import (
	"strconv"
	"strings"
)

// Bool ignores the case, and the spaces around the word.
func Bool(text string) (value, isValid bool) {
	word := strings.ToLower(strings.TrimSpace(text))
	return word == "true", word == "true" || word == "false"
}

// IsTrue is Bool for a value that has been checked, or that counts as false if it is missing.
func IsTrue(text string) bool {
	value, _ := Bool(text)
	return value
}

// IsFalse is for a config that is true unless it says otherwise.
func IsFalse(text string) bool {
	value, isValid := Bool(text)
	return isValid && !value
}

// Number reads a value of type INT or LONG, which have 32 and 64 bits.
func Number(text string, bits int) (int64, error) {
	return strconv.ParseInt(strings.TrimSpace(text), 10, bits)
}
