package lesson

import "cmp"

// translations counts a lesson's texts by the languages that they are written in.
type translations struct{ both, russianOnly, englishOnly int }

// Language returns "ru" or "en" if the lesson is written only in that language, and otherwise "".
func (l *Lesson) Language() string {
	switch t := l.translations; {
	case t.both+t.englishOnly == 0:
		return "ru"
	case t.both+t.russianOnly == 0:
		return "en"
	}
	return ""
}

// fillIn gives each text that lacks a language the wording of the other.
func (t *translations) fillIn(b *Block) {
	for i := range b.Says {
		for _, text := range b.Says[i].texts() {
			t.fillText(text)
		}
	}
	for i := range b.Answers {
		t.fillText(&b.Answers[i].Say)
	}
}

func (t *translations) fillText(s *Say) {
	switch {
	case s.RU != "" && s.EN != "":
		t.both++
	case s.RU != "":
		t.russianOnly++
	case s.EN != "":
		t.englishOnly++
	}
	*s = Say{RU: cmp.Or(s.RU, s.EN), EN: cmp.Or(s.EN, s.RU)}
}
