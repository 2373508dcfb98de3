package app

import "slices"

// NameExcerpt tells the open lesson from which figure its reader has come. Between that figure's
// first and last stop, the lesson has this title, and counts only those stops. web/js/route.js does
// the same for a page.
func (s *Session) NameExcerpt(title, first, last string) {
	excerpt := &s.figure.Excerpt
	excerpt.Title, excerpt.First, excerpt.Last = title, first, last
	excerpt.Lang = string(s.lang)
}

// excerptPath lists the stops of the excerpt. It is nil while the playhead is elsewhere.
func (s *snapshot) excerptPath() []int {
	r, excerpt := s.run(), &s.figure.Excerpt
	if excerpt.Title == "" || excerpt.Lang != string(s.lang) {
		return nil
	}
	first, last := r.FindStop(excerpt.First), r.FindStop(excerpt.Last)
	isOutside := func(stop int) bool { return stop < first || stop > last }
	if first < 0 || isOutside(r.StopAt(s.playhead.Beat)) {
		return nil
	}
	return slices.DeleteFunc(r.Path(), isOutside)
}
