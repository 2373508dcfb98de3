package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnOpeningQuestionRefusesWhatItWouldIgnore(t *testing.T) {
	parse := func(edit string) error {
		_, err := Parse("mine.lesson", []byte("lesson id=mine screen=cluster\nen: Mine\n\n"+
			"cluster\n\nsay at=end\nen: The end.\n\n"+edit+"\n"))
		return err
	}
	assert.NoError(t, parse("tell kind=start stop=end\nen: Why?"))
	for edit, want := range map[string]string{
		"tell kind=start\nbecause en: Why?":           "its only text",
		"tell kind=start\nen: Why?\nbecause en: Look": "its only text",
		"tell kind=start\nen: Why?\nnote en: look":    "its only text",
		"tell kind=start record=alice\nen: Why?":      "is no turn",
		"tell kind=start node=b1\nen: Why?":           "is no turn",
		"tell kind=start stop=end nth=1\nen: Why?":    "is no turn",
		"tell kind=start test=none\nen: Why?":         "is no turn",
	} {
		assert.ErrorContains(t, parse(edit), want, edit)
	}
}
