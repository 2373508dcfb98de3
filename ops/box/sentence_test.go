package box

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhichWordsAreTheReadersOwn(t *testing.T) {
	for text, want := range map[string]string{
		"Topic is never compacted":                    "Topic is never compacted",
		"Partition has no leader. Why is that?":       "Partition has no leader.|Why is that?",
		"[Bug]: The copy lags":                        "The copy lags",
		"retention.ms=5 does not delete anything":     "does not delete anything",
		"It hangs, and logs 10:15:01 INFO some words": "It hangs, and logs",

		"description=Orders of all our customers":         "",
		"Topic: orders is a good name":                    "",
		"[Producer clientId=a] Something has happened":    "",
		"# We lose messages":                              "",
		"```\nwe lose messages\n```":                      "",
		"if the broker is down {":                         "",
		"Consumer group 'billing' has no active members.": "",
	} {
		assert.Equal(t, want, strings.Join(wordsOf(text).sentences, "|"), text)
	}
}
