package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func lessonSaying(t *testing.T, caption string) *Lesson {
	l, err := Parse("own.lesson", []byte("lesson id=own screen=replicas\nen: T\n\n"+
		"cluster\ntopic orders\nproducer shop\nsay at=s\nen: "+caption+"\n"))
	require.NoError(t, err)
	return l
}

func TestAMentionKeepsItsWordsUntilItsNameChanges(t *testing.T) {
	l := lessonSaying(t, "{shop|The shop} prints {{a|b}.")
	for names, want := range map[string]string{
		"orders=sales":            "The shop prints {a|b}.",
		"shop=Orders":             "`Orders` prints {a|b}.",
		"shop=orders orders=shop": "`orders` prints {a|b}.",
	} {
		r, err := l.Play("", []Setting{{Name: "rename", Value: names}})
		require.NoError(t, err)
		assert.Equal(t, want, r.Stops[0].Say.EN, names)
	}
}

func TestAnOutlineHasTheWordsOfAMention(t *testing.T) {
	sections, err := lessonSaying(t, "{shop|The shop} waits.").Outline("")
	require.NoError(t, err)
	assert.Equal(t, "The shop waits.", sections[0].Texts.Say.EN)
}

func TestAMentionOfAnUnknownNameIsAMistake(t *testing.T) {
	_, err := lessonSaying(t, "{shpo|The shop} waits.").Play("", nil)
	assert.ErrorContains(t, err, "shpo")
}
