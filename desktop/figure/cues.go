package figure

import (
	"cmp"
	"slices"

	"highwater/publish/article"
)

// reading is what the text has asked of a figure. A paragraph's cue only borrows the figure: above
// the first cue it is again as its reader left it, and any press makes it the reader's at once.
type reading struct {
	// cue is that of the paragraph that is being read, or nil.
	cue *article.Cue
	// due is set from a request until the figure follows it, which opened steps put off.
	due *request
	// loan is set while a paragraph has the figure.
	loan    *loan
	presses int
}

// request asks for a cue's moment, or without a cue for the reader's own.
type request struct {
	cue   *article.Cue
	plays bool
}

// loan is how its reader has left a figure that a paragraph now has.
type loan struct {
	position        float32
	choice, hold    string
	found           found
	played, resumes bool
}

// Cue returns the last one that was given to Read.
func (p *Player) Cue() *article.Cue { return p.reading.cue }

// Presses counts how often its reader has operated it.
func (p *Player) Presses() int { return p.reading.presses }

// IsCued reports whether a paragraph has the figure, and not its reader.
func (p *Player) IsCued() bool { return p.reading.loan != nil }

// HasCueDue reports whether Arrive would follow a cue that has waited for the steps to close.
func (p *Player) HasCueDue() bool { return p.reading.due != nil && !p.ShowsSteps() && !p.HasTry() }

// Read follows the cue of the paragraph that is being read, which is nil above the first one.
// Without plays it jumps there, for a reader who has gone back and has seen it come about.
func (p *Player) Read(cue *article.Cue, plays bool) {
	p.reading.cue = cue
	p.ask(request{cue: cue, plays: plays})
}

// AskCue plays a cue that the reader has asked for, so it even closes the steps. Unless a paragraph
// has the figure, it is a press like any other.
func (p *Player) AskCue(cue *article.Cue) {
	p.closeSteps()
	p.leaveTry()
	isPress := !p.IsCued()
	p.ask(request{cue: cue, plays: true})
	if isPress {
		p.reading.loan = nil
	}
}

func (p *Player) ask(r request) {
	if !p.IsMachine && p.Task == nil && !p.IsStepped {
		p.leaveTry()
		p.reading.due = &r
		p.takeCue()
	}
}

func (p *Player) takeCue() {
	if !p.HasCueDue() {
		return
	}
	r := p.reading.due
	p.reading.due = nil
	if r.cue == nil {
		p.giveBack()
		return
	}
	if !p.IsCued() {
		p.keepOwnValue()
		p.reading.loan = &loan{position: p.Position(), choice: p.choice(), hold: p.hold,
			found: p.found, played: p.played, resumes: p.Report.Playing || p.resumes}
	}
	p.played, p.resumes, p.hold, p.Refusal = true, false, "", ""
	p.run(p.wayInto(r.cue, r.plays && !p.look.Reduced)...)
}

// choice is the command of the control's present value, or "" without a control.
func (p *Player) choice() string {
	if control := p.Report.Control; control != nil {
		return control.Choice
	}
	return ""
}

// pauseWith returns the commands that halt the figure, and give it a value unless it has that.
func (p *Player) pauseWith(choice string) []string {
	if choice == p.choice() {
		return []string{"pause"}
	}
	return []string{"pause", choice}
}

// wayInto goes on from where the figure is, if that lies on the cue's way. Otherwise it begins at
// the cue's start, or at the stop before.
func (p *Player) wayInto(cue *article.Cue, plays bool) []string {
	choice, target := cmp.Or(cue.Choice, p.usualChoice), p.stopIndex(cue.Stop)
	start := cmp.Or(cue.From, cue.Stop)
	if cue.From == "" && target > 0 {
		start = p.Report.Stops[target-1].ID
	}
	hasValue, at := choice == p.choice(), p.Position()
	isThere := hasValue && at == float32(target)
	isOnWay := hasValue && at < float32(target) && at >= float32(p.stopIndex(cue.From))
	way := []string{"seek stop=" + start, "play to=" + cue.Stop}
	switch {
	case !plays || isThere || start == cue.Stop:
		way = []string{"seek stop=" + cue.Stop}
	case isOnWay:
		way = way[1:]
	}
	return slices.Concat(p.pauseWith(choice), way)
}

func (p *Player) giveBack() {
	l := p.reading.loan
	if l == nil {
		return
	}
	p.Refusal = ""
	p.returnTo(l.choice, l.position)
	p.reading.loan = nil
	p.played, p.resumes, p.hold, p.found = l.played, l.resumes, l.hold, l.found
	p.Frame = p.found.hideOthers(p.Frame)
}

// returnTo shows no picture on the way, which would count as found.
func (p *Player) returnTo(choice string, position float32) {
	for _, command := range p.pauseWith(choice) {
		if !p.do(command) {
			break
		}
	}
	p.Report = p.session.FigureReport() // another value has other beats
	p.seek(position)
}
