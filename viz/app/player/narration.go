package player

import (
	"slices"
	"unicode/utf8"

	"highwater/text/i18n"
	"highwater/text/markup"
)

// A figure with lines tells the action on the way to a stop, and the stop's line at rest. Each
// stays for as long as it takes to read.

// lineLettersPerSecond is how fast a figure's line is read.
const lineLettersPerSecond = 22

func readingTime(text string) float32 {
	return float32(utf8.RuneCountInString(text)) / lineLettersPerSecond
}

// Action is the plain sentence for the way to a stop, or "". That of a question which the figure
// passes stands in for the stop's own.
func (sp Span) Action(r *Run, stop int, lang i18n.Lang) string {
	at := slices.Index(sp.Stops, stop)
	if at < 1 {
		return ""
	}
	for i := stop; i > sp.Stops[at-1]; i-- {
		if text := r.Stops[i].Watch.In(string(lang)); text != "" {
			return markup.Plain(text)
		}
	}
	return ""
}

// wayTime is how long the figure moves from one rest to the next, in seconds.
func (p *Playhead) wayTime(span Span, from, to float32, lang i18n.Lang) float32 {
	seconds := min(to-from, forwardMost)
	if !p.figure.HasLines {
		return seconds
	}
	reading := readingTime(span.Action(p.Run, p.Run.StopAt(to), lang))
	return max(seconds, min(reading, forwardMost))
}

// readingRest is the rest that the present stop's line needs, in seconds.
func (p *Playhead) readingRest(lang i18n.Lang) float32 {
	r, stop := p.Run, p.Run.StopAt(p.Beat)
	if stop < 0 {
		return 0
	}
	span, line := p.figure.Span(r), r.StopTitle(stop, lang)
	previous, _ := around(span.Rests(r), p.Beat-Reached)
	_, next := around(span.Rests(r), p.Beat+Reached)
	switch action := span.Action(r, stop, lang); {
	case !p.figure.HasLines: // the reader studies the picture, and goes on while it moves
		return readingTime(line) - p.wayTime(span, p.Beat, next, lang)
	case action == "" || action == line: // it has been shown on the way
		return readingTime(line) - p.wayTime(span, previous, p.Beat, lang)
	}
	return readingTime(line)
}

// RestToRead makes a playing figure with lines stay at the stop to which it has jumped.
func (p *Playhead) RestToRead() { p.unread = p.figure.HasLines }
