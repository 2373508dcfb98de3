package figure

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/explain/subject"
	"highwater/viz/bare"
)

// act notes that the reader has taken over.
func (p *Player) act() {
	p.Refusal = ""
	if p.IsCovered() {
		return
	}
	p.played, p.touched = true, true
	p.hold, p.goesThrough, p.resumes = "", false, false
	p.reading.loan, p.reading.due = nil, nil
	p.reading.presses++
}

// Toggle plays or pauses. From a decision or the end, it goes through, and makes the usual choices.
func (p *Player) Toggle() {
	goesThrough := p.goesThrough || !p.Report.Playing && !p.isOnWayToDecision()
	p.act()
	p.goesThrough = goesThrough
	isChoice := func(m bare.Move) bool { return m.Choice != "" }
	switch {
	case p.Report.Playing:
		p.run("pause")
	case slices.ContainsFunc(p.Report.Offer.Moves, isChoice) && p.hasOtherValue():
		p.dropOwnValue()
		p.playWith(p.usualChoice, p.Report.Stop, "play")
	case !goesThrough:
		p.run(untilMove)
	case p.CanPlay():
		p.run("play")
	}
}

func (p *Player) isOnWayToDecision() bool {
	isAhead := func(stop bare.Stop) bool { return stop.Waits && stop.Beat > p.Report.Beat }
	return !p.waits() && slices.ContainsFunc(p.Report.Stops, isAhead)
}

// CanHurry reports whether a click on the picture would finish the present stop.
func (p *Player) CanHurry() bool { return p.Report.Playing && !p.Report.Endless && p.Task == nil }

// Hurry is no decision, so the figure goes on as it would have, and still asks its question.
func (p *Player) Hurry() {
	if p.CanHurry() {
		p.run("next")
	}
}

// hasOtherValue reports whether the reader has moved the control from the author's value.
func (p *Player) hasOtherValue() bool { return p.choice() != p.usualChoice }

// playWith sets the control, and gives commands at a stop.
func (p *Player) playWith(choice, stop string, play ...string) {
	p.run(append([]string{"pause", choice, "seek stop=" + stop}, play...)...)
}

// resume sets the control, and plays from where the runs part to the next decision after that.
func (p *Player) resume(choice string) { p.playWith(choice, p.Handle().Preview, "play", untilMove) }

// firstDecision is its index, or -1.
func (p *Player) firstDecision() int {
	return slices.IndexFunc(p.Report.Stops, func(stop bare.Stop) bool { return stop.Waits })
}

// HasMovesAhead reports whether an untouched scene has moves that its picture does not offer now.
func (p *Player) HasMovesAhead() bool {
	h := p.Handle()
	if p.touched || p.firstDecision() < 0 {
		return false
	}
	offersMove := p.waits() || h != nil && h.Awaited
	return !offersMove && !p.ShowsSteps()
}

// GoToFirstMove follows the keyboard, which cannot wait for a move to appear.
func (p *Player) GoToFirstMove() {
	p.decide("", float32(p.firstDecision()))
	p.seek(float32(p.firstDecision()))
}

// decide is act for a choice at a position. A question about what follows still gets its turn.
func (p *Player) decide(choice string, position float32) {
	hold := p.hold
	p.act()
	if float32(p.stopIndex(hold)) > position && cmp.Or(choice, p.usualChoice) == p.usualChoice {
		p.hold = hold
	}
}

// waits reports whether the figure rests at a stop at which the reader decides.
func (p *Player) waits() bool {
	at := int(p.Position())
	return float32(at) == p.Position() && at < len(p.Report.Stops) && p.Report.Stops[at].Waits
}

// lastDecision is the index of the last one that has been passed, or -1.
func (p *Player) lastDecision() int {
	for i, stop := range slices.Backward(p.Report.Stops) {
		if stop.Waits && float32(i) < p.Position() {
			return i
		}
	}
	return -1
}

// Scrub goes to a share of the range, or to a stop near it.
func (p *Player) Scrub(share float32) {
	const snapsWithin = 0.015 // of the range
	p.act()
	if p.Game() != nil {
		p.run(fmt.Sprintf("machine share=%.4f", min(max(share, 0), 1)))
		return
	}
	position := min(max(share, 0), 1) * p.lastPosition()
	nearest := float32(math.Round(float64(position)))
	if p.ShowsSteps() ||
		max(position-nearest, nearest-position) < snapsWithin*float32(len(p.Report.Stops)) {
		position = nearest
	}
	p.seek(position)
}

// Step goes to the next stop, or with -1 to the one before.
func (p *Player) Step(by int) {
	if p.Game() != nil {
		command := "machine forward"
		if by < 0 {
			command = "machine back"
		}
		p.act()
		p.run(command)
		return
	}
	if !p.CanStep(by) {
		return
	}
	p.act()
	if p.leavesBranch(by) {
		p.run("steps back")
	} else if max(by, -by) == 1 && p.ShowsSteps() && !p.look.Reduced {
		p.playStep(by)
	} else {
		p.seek(p.stopBy(by))
	}
}

// CanStep reports whether there is a stop in a direction.
func (p *Player) CanStep(by int) bool {
	if game := p.Game(); game != nil {
		return by < 0 && game.HasStopBehind || by > 0 && game.HasStopAhead
	}
	return p.stopBy(by) != p.Position() || p.leavesBranch(by) ||
		p.ShowsSteps() && p.stopBy(by) != p.ShownStep()
}

func (p *Player) stopBy(by int) float32 {
	from := p.Position()
	if p.ShowsSteps() {
		from = p.ShownStep()
	}
	return min(max(wholeFrom(from, by), 0), p.lastPosition())
}

// playStep lets every press count: it first finishes a step that is under way.
func (p *Player) playStep(by int) {
	from, target := p.ShownStep(), p.stopBy(by)
	if p.Report.Playing {
		p.seek(from)
	}
	p.isReturning = target < from
	if target > from {
		p.run("next")
	} else if target < from {
		p.run("prev")
	}
}

// ShownStep is the reader's step. A press counts at once, while the picture is still on its way.
func (p *Player) ShownStep() float32 {
	switch {
	case !p.Report.Playing:
		return p.Position()
	case p.isReturning:
		return max(wholeFrom(p.Position(), -1), 0)
	}
	return min(wholeFrom(p.Position(), 1), p.lastPosition())
}

// wholeFrom returns the nearest whole position in a direction.
func wholeFrom(position float32, by int) float32 {
	if by > 0 {
		return float32(math.Floor(float64(position))) + float32(by)
	}
	return float32(math.Ceil(float64(position))) + float32(by)
}

// GoTo plays up to a stop if it is the next, so that the reader sees how it comes about, and opens
// any other.
func (p *Player) GoTo(stop string) {
	p.uncover()
	p.act()
	switch index := p.stopIndex(stop); {
	case index < 0:
	case float32(index) == p.Position()+1 && !p.Report.Playing:
		p.run("next")
	default:
		p.seek(float32(index))
	}
}

// Move plays a move's consequence.
func (p *Player) Move(move bare.Move) {
	if move.Unavailable {
		return
	}
	p.decide(move.Choice, p.Position())
	if move.Choice != "" {
		p.ownValue = ownValue{isSet: true, past: p.Position()}
	}
	if !p.run(move.Line) && p.IsMachine && !p.ShowsSteps() {
		p.Refusal = "" // its line tells
	}
}

// TakeBackKey is that of the text on the button that takes a decision back, or "" if the figure has
// none. It cannot be used before the first decision. Its text may name the ReplacedValue.
func (p *Player) TakeBackKey() (key string, usable bool) {
	switch {
	case p.ShowsSteps(), p.HasTry():
		return "", false
	case p.IsMachine:
		return "embed.start-again", true
	case p.offersOwnValue():
		return "embed.own-value", true
	case p.firstDecision() < 0:
		return "", false
	case p.offersOtherWay():
		return "embed.other-way", true
	case p.touched || p.lastDecision() < 0:
		return "embed.take-back", p.lastDecision() >= 0
	}
	return "embed.try-it", true
}

func (p *Player) offersOtherWay() bool {
	return p.touched && p.hasEnded() && p.Report.Control != nil && p.Report.Control.ByMoves
}

// isShownOff reports whether it plays past its decisions for a reader who has made none.
func (p *Player) isShownOff() bool { return !p.touched && (p.IsCued() || p.PlaysThrough) }

// UrgesTakeBack reports whether that button is what the figure now asks its reader to press.
func (p *Player) UrgesTakeBack() bool {
	return p.offersOwnValue() || p.offersOtherWay() || p.wasWatchedToEnd()
}

func (p *Player) wasWatchedToEnd() bool {
	return p.isShownOff() && p.PlaysThrough && p.isWatched() && p.hasEnded()
}

// takenBackTo is the index of the last decision. "Or else?" skips those without a choice.
func (p *Player) takenBackTo() int {
	for i, stop := range slices.Backward(p.Report.Stops) {
		if stop.Forks && p.offersOtherWay() {
			return i
		}
	}
	if p.isShownOff() {
		return max(p.firstDecision(), 0)
	}
	return max(p.lastDecision(), 0)
}

// TakeBack returns to a decision or to the reader's own value, or starts a machine again.
func (p *Player) TakeBack() {
	if p.offersOwnValue() {
		p.returnToOwnValue()
		return
	}
	decision := p.takenBackTo()
	p.act()
	switch {
	case !p.IsMachine:
		p.seek(float32(decision))
	case p.look.Reduced:
		p.run("begin", "pause")
	default:
		p.run("begin", "play")
	}
}

// Handle is where the picture draws its control, or nil.
func (p *Player) Handle() *bare.Handle {
	if control := p.Report.Control; control != nil && !control.ByMoves {
		return control.Handle
	}
	return nil
}

// toOutcome adds the way to the end of the range. Before a scene's climax, another value would
// change little.
func (p *Player) toOutcome(commands ...string) []string {
	if h := p.Handle(); p.Scene != "" || h != nil && h.Form == string(subject.Buttons) {
		return append(commands, "end")
	}
	return commands
}

// Slide drags the handle to a share of its axis.
func (p *Player) Slide(share float32) {
	p.act()
	p.chooses()
	p.run(p.toOutcome("pause", fmt.Sprintf("slide share=%.4f", min(max(share, 0), 1)))...)
}

// Choose sets the control to a listed value. One that is pressed plays its consequence.
func (p *Player) Choose(position int) {
	line, h := p.Report.Control.Positions[position].Line, p.Handle()
	p.chooses()
	if h == nil || h.Form == "" || h.Preview == "" {
		p.act()
		p.run(p.toOutcome("pause", line)...)
		return
	}
	p.decide(line, p.Position())
	if p.hasMoveBeforeParting() {
		p.playWith(line, p.Report.Stops[int(wholeFrom(p.Position(), 0))].ID, untilMove)
	} else {
		p.resume(line)
	}
}

// hasMoveBeforeParting reports whether resuming would make a move that the reader has not made.
func (p *Player) hasMoveBeforeParting() bool {
	for i, stop := range p.Report.Stops[:p.stopIndex(p.Handle().Preview)+1] {
		if stop.Waits && float32(i) >= p.Position() {
			return !p.Handle().Awaited
		}
	}
	return false
}

// Preview shows what an arrow would do.
func (p *Player) Preview(position int) {
	p.act()
	p.dropOwnValue()
	p.playWith(p.Report.Control.Positions[position].Line, p.Handle().Preview)
}

// Nudge moves the handle to the next listed value, or with -1 to the one before.
func (p *Player) Nudge(by int) {
	control := p.Report.Control
	position := float32(control.At)
	if control.At < 0 {
		before, _ := slices.BinarySearch(control.Handle.Places, control.Handle.Share)
		position = float32(before) - 0.5
	}
	if next := int(wholeFrom(position, by)); next >= 0 && next < len(control.Positions) {
		p.Choose(next)
	}
}

// Type sets the control to a typed value, and reports whether that was accepted.
func (p *Player) Type(text string) bool {
	p.act()
	value := strings.Join(strings.Fields(text), " ")
	isAccepted := p.run(p.toOutcome("pause", fmt.Sprintf("set %s=(%s)", p.Typed, value))...)
	if isAccepted {
		p.chooses()
	}
	return isAccepted
}

// LessonLink opens the figure's moment in its lesson.
func (p *Player) LessonLink() link.Link { return p.inLesson(p.Report.Link) }

// TourLink plays the reader's moves in the lesson of a machine with cards.
func (p *Player) TourLink() link.Link { return p.inLesson(p.Game().Tour) }

func (p *Player) inLesson(reported string) link.Link {
	l := link.MustParse(reported).
		Without("ui", "scene", "from", "to", "show", "hide", "control", "theme", "motion")
	if stops := p.Report.Stops; !p.Report.Own && !p.ShowsSteps() && len(stops) > 0 {
		return l.Without("at", "after", "step").With("at", stops[int(p.Position())].ID)
	}
	return l
}
