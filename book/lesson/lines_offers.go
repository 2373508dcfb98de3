package lesson

import (
	"cmp"
	"slices"
	"strings"

	"highwater/sim/proofread"
)

// review is what a rehearsal has found in a list of commands. Its mended script plays up to and
// including the checked line.
type review struct {
	*rehearsal
	typed, mended script
	checked       int
	causes        map[int]error          // by line
	texts         map[int]proofread.Text // by line
}

// withOffers replaces the errors of a list of commands. It plays the commands again, and goes on
// after each mistake as if its offer had been taken, so every offer has worked, and one reading
// shows all mistakes. Where that would take too long, the remaining errors get no offer, and in a
// long history none does.
func (l *Lesson) withOffers(found *problems) error {
	return cmp.Or(l.offersFor(found).err(), found.err())
}

// offersFor has the remarks of withOffers, and is empty where that leaves the errors as they are.
func (l *Lesson) offersFor(found *problems) *problems {
	offered := &problems{file: l.Name}
	if len(found.list) == 0 || l.isLong() || found.isPastLimit() {
		return offered
	}
	v := review{rehearsal: newRehearsal(l), causes: map[int]error{},
		texts: map[int]proofread.Text{}}
	v.typed = l.script()
	v.mended = v.typed
	for _, command := range v.typed {
		if len(v.causes) > problemsMax || !v.check(command.line) {
			break
		}
		v.checked = command.line
		v.readWrite(command.line)
	}
	if len(v.causes) == 0 { // the rehearsal has not come to them, or they are not a command's
		v.checked, v.mended, v.texts = 0, v.typed, nil
	}
	for _, e := range found.list {
		if e.Line > v.checked {
			v.causes[e.Line] = cmp.Or(v.causes[e.Line], e.Err)
		}
	}
	for _, command := range v.typed {
		if remark := v.remarkOn(command); remark.Error() != "" {
			offered.add(command.line, l.fitted(remark, command.line))
		}
	}
	return offered
}

// check mends the next line, or leaves out what cannot be mended. It is false once the rehearsal is
// spent.
func (v *review) check(line int) bool {
	for {
		mistake := v.firstMistake(v.mended, line)
		if mistake == nil {
			return !v.isSpent()
		}
		at := v.mended[mistake.At].line
		v.causes[at] = cmp.Or(v.causes[at], mistake.Err)
		next, ok := v.mend(v.mended, line)
		if !ok && v.isSpent() {
			return false
		} else if !ok {
			v.mended, v.texts[at] = v.mended.without(at), proofread.Text{}
			continue
		}
		v.texts[at] = v.texts[at].And(next.text)
		for _, other := range v.typed {
			n := other.line
			if n != at && !slices.Equal(v.mended.of(n).texts(), next.script.of(n).texts()) {
				v.texts[n] = v.texts[n].And(proofread.NeededBy(at))
				v.texts[at] = v.texts[at].And(proofread.SeeLine(n))
			}
		}
		v.mended = next.script
		return true
	}
}

// readWrite adds how the records of a checked line are read, or its author would learn that only
// from one more run.
func (v *review) readWrite(line int) {
	last := len(v.played) - 1
	if last < 0 || last >= len(v.mended) || v.mended[last].line != line ||
		v.mended[last].isProposed {
		return
	}
	verb, _, _ := strings.Cut(v.played[last].command, " ")
	remark := v.played[last].runner.lastRemark
	if verb != "produce" && verb != "send" || remark == nil || remark.Offer == nil {
		return
	}
	meant := v.mended.with([]proofread.Change{{At: last, Commands: remark.Offer}})
	if v.firstMistake(meant, line) == nil && !v.isSpent() {
		v.mended, v.texts[line] = meant, v.texts[line].And(remark.Text)
	}
}

// remarkOn is empty for a command that can stay.
func (v *review) remarkOn(command scripted) (remark proofread.Remark) {
	if others := v.mended.of(command.line).texts(); !slices.Equal(others, []string{command.text}) {
		remark.Offer = others
	}
	if cause := v.causes[command.line]; cause != nil {
		remark = proofread.Explain(command.text, cause, remark.Offer)
	}
	remark.Text = remark.Text.And(v.texts[command.line])
	return remark
}

func (p *problems) isPastLimit() bool {
	return slices.ContainsFunc(p.list, func(e *Error) bool { return isPastLimit(e) })
}
