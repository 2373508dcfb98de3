package sandbox

import (
	"strings"

	"highwater/core/api"
	"highwater/text/packed"
)

// Links packs the text of a history for a link. It caches the latest result, because every status
// asks for the link. The zero value is ready to use.
type Links struct{ text, link string }

// Of returns the value of history= for a text.
func (l *Links) Of(text string) string {
	if text != l.text {
		l.text, l.link = text, packed.Pack(text)
	}
	return l.link
}

// timeMark is the prefix of a place that is given as a time. The name of a stop cannot have this
// prefix.
const timeMark = "t/"

// PlaceAt names a moment of a history by its time. The name stays valid however the history's clock
// steps are folded.
func PlaceAt(at api.Time) string { return timeMark + at.Since().String() }

// TimeOfPlace is the inverse of PlaceAt.
func TimeOfPlace(place string) (at api.Time, isTime bool) {
	text, isMarked := strings.CutPrefix(place, timeMark)
	since, err := api.ParseSpan(text)
	return api.Start.Add(since), isMarked && err == nil
}
