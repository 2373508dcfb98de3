package lesson

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/text/sorting"
)

// fitted makes a remark's offer fit for the place of one line: it keeps that line's comment. A
// command on several lines has no such place, so its offer becomes a sentence.
func (l *Lesson) fitted(remark proofread.Remark, at int) *proofread.Remark {
	typed := strings.TrimSpace(l.typed[at-1])
	more := l.Blocks[slices.IndexFunc(l.Blocks, func(b Block) bool { return b.At == at })].more
	switch last := len(remark.Offer) - 1; {
	case last < 0:
	case more > 0:
		remark.More = more
	case continues(typed):
		remark.Text, remark.Offer = remark.Text.And(proofread.Try(remark.Offer)), nil
	default:
		remark.Offer = slices.Clone(remark.Offer)
		remark.Offer[last] += strings.TrimPrefix(typed, withoutComment(typed))
	}
	return &remark
}

// read says how a command will be read. A lesson's author is told only of ignored arguments.
func (r *runner) read(b *Block, ln line.Line) *proofread.Remark {
	w := r.player.World()
	if !r.Lesson.hasOnlyLines() {
		// With a parameter, an argument may matter only for its other values.
		text := proofread.Ignored(w, ln)
		if text != (proofread.Text{}) && !strings.Contains(b.Text, "$") {
			return &proofread.Remark{Text: text}
		}
		return nil
	}
	remark := r.reader.Read(w, ln, b.Text)
	if remark != nil && strings.Contains(b.Text, "$$") { // the reader has seen it filled in
		remark.Offer = nil
	}
	return remark
}

// noteRemark keeps a remark on a command that has played, unless it is nil.
func (r *runner) noteRemark(b *Block, remark *proofread.Remark) {
	r.lastRemark = remark
	if remark != nil && !r.isRehearsal {
		r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, b.At, remark})
	}
}

// readPlayed keeps the remarks on what the steps of a history's command have shown.
func (r *runner) readPlayed(b *Block, ln line.Line, steps []event.Step) {
	if r.isRehearsal {
		return
	}
	for _, found := range r.reader.ReadPlayed(proofread.Played{At: b.At, Command: b.Text, Line: ln,
		Steps: steps, World: r.player.World()}) {
		r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, found.At, found.Remark})
	}
}

// finishRemarks orders the remarks on a history that plays. It keeps an offer only if the history
// still plays with it, both alone and after the offers above it.
func (r *runner) finishRemarks() {
	r.readLastCommand()
	byLine := func(a, b *Error) int { return cmp.Compare(a.Line, b.Line) }
	sorting.Stable(r.Warnings, byLine)
	p, typed := newRehearsal(r.Lesson), r.Lesson.script()
	taken := typed
	for _, e := range r.Warnings {
		remark, isRemark := e.Err.(*proofread.Remark)
		if !isRemark {
			continue
		}
		if p.isSpent() {
			remark.Offer = nil
		}
		if remark.Offer != nil {
			together := taken.withOffer(e.Line, remark.Offer)
			if p.playsToEnd(typed.withOffer(e.Line, remark.Offer)) && p.playsToEnd(together) {
				taken = together
			} else {
				remark.Offer = nil
			}
		}
		e.Err = r.Lesson.fitted(*remark, e.Line)
	}
	for _, offered := range r.Lesson.offersFor(r.replacedTopics()).list {
		r.Warnings = append(slices.DeleteFunc(r.Warnings,
			func(e *Error) bool { return e.Line == offered.Line }), offered)
	}
	sorting.Stable(r.Warnings, byLine)
}

// replacedTopics has the rejections of the topics that a client has then created with the broker's
// defaults. The history plays, but hardly as its author meant.
func (r *runner) replacedTopics() *problems {
	found := &problems{file: r.Lesson.Name}
	if len(r.refusedTopics) == 0 { // there may be no cluster either
		return found
	}
	for _, topic := range r.player.World().Topics() {
		if refusal := r.refusedTopics[topic.Name]; refusal != nil {
			found.add(refusal.Line, refusal.Err)
		}
	}
	return found
}

// readLastCommand tells a history's author that its last command has had no time to act. Of two
// offers for one line, the second waits for the next run.
func (r *runner) readLastCommand() {
	b := &r.Lesson.Blocks[len(r.Lesson.Blocks)-1]
	ln, err := line.Parse(b.Text)
	isHere := func(e *Error) bool { return e.Line == b.At }
	if err == nil && !slices.ContainsFunc(r.Warnings, isHere) {
		r.noteRemark(b, proofread.ReadLast(ln, b.Text))
	}
}
