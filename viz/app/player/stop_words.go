package player

import (
	"unicode/utf8"

	"highwater/text/i18n"
	"highwater/text/markup"
)

// stopWords is what every frame needs of a lesson's texts, in the language last asked for.
type stopWords struct {
	lang    i18n.Lang
	longest string
	titles  []string
}

func (r *Run) wordsIn(lang i18n.Lang) *stopWords {
	words := &r.derived.words
	if words.lang == lang && len(words.titles) == len(r.Stops) {
		return words
	}
	*words = stopWords{lang: lang}
	for i := range r.Stops {
		words.titles = append(words.titles, markup.Plain(r.Stops[i].Line.In(string(lang))))
		caption := r.Stops[i].Say.In(string(lang))
		if utf8.RuneCountInString(caption) > utf8.RuneCountInString(words.longest) {
			words.longest = caption
		}
	}
	return words
}

// LongestCaption lets the layout reserve the same room at every stop of a lesson.
func (r *Run) LongestCaption(lang i18n.Lang) string { return r.Home().wordsIn(lang).longest }

// StopTitle is a stop's line without markup.
func (r *Run) StopTitle(stop int, lang i18n.Lang) string { return r.wordsIn(lang).titles[stop] }
