package article

import (
	"regexp"
	"strings"

	"highwater/viz/app"
)

// A block's key "moments" names the stills that stand for its figure; see sleeping.go.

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
