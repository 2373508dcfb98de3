package article

import (
	"regexp"
	"strings"

	"highwater/viz/app"
)

// A block's key "moments" names stills that stand above its figure. A plan has no other way to show
// several, since a cue would have to be written into the author's paragraph.

// ownMomentsMost bounds the work for one block.
const ownMomentsMost = 6

var ownMoment = regexp.MustCompile(`^([^\s\pZ=]+)(?:[\s\pZ]+([^\s\pZ=]+=[^\s\pZ]+))?$`)

func (f *Figure) readOwnMoments() {
	o, given := f.options["moments"]
	if !given {
		return
	}
	for item := range strings.SplitSeq(o.value, ",") {
		m := ownMoment.FindStringSubmatch(strings.TrimSpace(item))
		if m == nil {
			f.problems.add(o.line, "moments: %.40q: expected STOP or STOP NAME=VALUE, and commas "+
				"between several", strings.TrimSpace(item))
			return
		}
		moment := Moment{Stop: m[1]}
		if m[2] != "" {
			moment.Choice = choiceOf(m[2])
		}
		f.ownMoments = append(f.ownMoments, moment)
	}
	if len(f.ownMoments) > ownMomentsMost {
		f.problems.add(o.line, "moments: at most %d", ownMomentsMost)
	}
}

// checkOwnMoments needs a session at the figure's link, and leaves it there.
func (d *Document) checkOwnMoments(f *Figure, s *app.Session) error {
	for i := range f.ownMoments {
		m := &f.ownMoments[i]
		m.Stop = d.leadStop(f, f.options["moments"].line, "moments", m.Stop)
		if err := f.checkMoment(s, *m); err != nil {
			f.problems.add(f.options["moments"].line, "moments: the figure %v", err)
			return f.open(s) // one mistake gives one message
		}
		if err := f.open(s); err != nil {
			return err
		}
	}
	return nil
}

// ownMomentsMarkup is empty unless the block names some.
func (f *Figure) ownMomentsMarkup(p page, class string) string {
	if len(f.ownMoments) == 0 || len(f.moments) < len(f.ownMoments) {
		return ""
	}
	markup := "<div " + class + `="highwater-moments">`
	for i := range f.ownMoments {
		markup += `<span data-highwater-still="own">` + f.momentStill(i, p) + "</span>"
	}
	return markup + "</div>"
}

// isOnlyMoments reports whether the figure has no image of its own, which would repeat its stills.
func (f *Figure) isOnlyMoments(images string) bool {
	return images != "" && len(f.ownMoments) > 0
}
