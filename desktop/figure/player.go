package figure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"highwater/publish/article"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// Look is how a figure is drawn.
type Look struct {
	Width float32
	// Theme is the session's name for it, and Page the colours around the figure.
	Theme   string
	Page    theme.Page
	Reduced bool // motion
	// Landscape puts the cards of a machine beside its picture.
	Landscape bool
}

// session is what a player asks of an app.Session.
type session interface {
	OpenLink(link string) error
	Do(command string) error
	Tick(elapsed time.Duration)
	Idle() bool
	Version() int
	Status() app.Status
	FigureReport() bare.Report
	FigureHeight(width float32) float32
	Frame(width, height float32) *draw.Frame
}

// Player is a figure with the state of its reader.
type Player struct {
	*article.Live
	// Frame is the picture, and Report what it offers.
	Frame  *draw.Frame
	Report bare.Report
	// Refusal says why the reader's last value or move was refused.
	Refusal string
	// Quiz is nil unless the figure asks a question.
	Quiz *Quiz
	// TaskMoves are those that the reader has made in a task.
	TaskMoves []string

	session session
	look    Look
	// hold is the stop at which it waits for an answer, until the reader acts.
	hold string
	// usualChoice is the command of the author's own value.
	usualChoice string
	// played is set once it has begun by itself, and touched once the reader has used it.
	played, touched bool
	// goesThrough is set while the play button, and not the reader, makes the decisions.
	goesThrough bool
	// resumes is set if a cue has interrupted its play, which goes on when it is next in view.
	resumes bool
	// inBook keeps its result back until the reader acts, even with reduced motion.
	inBook bool
	// opened is set once it is at its first picture.
	opened bool
	// momentsTold counts the cues that a talk has played, after the figure's own story.
	momentsTold int
	// isReturning is set if the step under way plays backwards.
	isReturning bool
	// own is the last report of the figure itself, and not of steps that were opened in it.
	own      bare.Report
	found    found
	ownValue ownValue
	reading  reading
	panel    tryPanel
}

// New returns a figure at its start or, with reduced motion, at its still. One of the book is then
// at its first decision.
func New(live *article.Live, look Look, inBook bool) (*Player, error) {
	p := &Player{Live: live, session: live.Session, look: look, inBook: inBook}
	if err := p.Restart(); err != nil {
		return nil, err
	}
	for !p.IsMachine && p.Session.Study(1) { // the thresholds of its handle
	}
	p.update()
	return p, nil
}

// Restart forgets all that the reader has done.
func (p *Player) Restart() error {
	*p = Player{Live: p.Live, session: p.session, look: p.look, hold: p.Hold, inBook: p.inBook}
	if p.Question != nil {
		p.Quiz = NewQuiz(p.Question)
	}
	if err := p.session.OpenLink(p.Link); err != nil {
		return err
	}
	p.run(append(p.lookCommands(), "pause")...)
	p.usualChoice = p.choice()
	switch {
	case p.IsMachine || p.Task != nil:
	case !p.look.Reduced || p.IsStepped:
		p.seek(0)
	case p.inBook && p.firstDecision() >= 0:
		p.seek(float32(p.firstDecision()))
	case p.hold != "":
		p.run("seek stop=" + p.hold)
	}
	p.opened = true
	p.update()
	if p.Refusal != "" {
		return errors.New(p.Refusal)
	}
	return nil
}

// SetLook draws the figure anew, if the look has changed.
func (p *Player) SetLook(look Look) {
	if look != p.look {
		if look.Landscape != p.look.Landscape {
			p.Session.Present(look.Landscape)
		}
		p.look = look
		p.run(p.lookCommands()...)
	}
}

func (p *Player) lookCommands() []string { return p.look.Commands(p.Theme) }

// Commands give a session the look. A block may force a theme of its own.
func (l Look) Commands(forcedTheme string) []string {
	motion := "motion full"
	if l.Reduced {
		motion = "motion none"
	}
	if forcedTheme != "" {
		return []string{motion, "theme " + forcedTheme}
	}
	return []string{motion, "theme " + l.Theme,
		fmt.Sprintf("colours text=%s ground=%s", l.Page.Text, l.Page.Ground)}
}

// run gives commands up to the first that is refused, and reports whether none was.
func (p *Player) run(commands ...string) bool {
	defer p.update()
	for _, command := range commands {
		if !p.do(command) {
			return false
		}
	}
	return true
}

// do is run for one command, without the drawing.
func (p *Player) do(command string) bool {
	err := p.session.Do(command)
	if err != nil {
		p.Refusal = p.session.Status().Console.Error
	}
	return err == nil
}

func (p *Player) update() {
	p.Frame = p.session.Frame(p.look.Width, p.session.FigureHeight(p.look.Width))
	p.Report = p.session.FigureReport()
	if p.IsCovered() {
		return
	}
	p.own = p.Report
	if p.Quiz != nil && !p.IsCued() {
		p.followQuestion()
	}
	p.noteFound()
	p.Frame = p.found.hideOthers(p.Frame)
}

// isWatched is false while the figure is being readied for its first play.
func (p *Player) isWatched() bool { return p.played || p.look.Reduced && p.opened }

// untilMove plays up to the next decision, which may be the present stop.
const untilMove = "play until=move"

// Arrive plays up to the first decision, or through, when the figure is first in view. Later it
// plays on after a cue, and from a question that has left the screen.
func (p *Player) Arrive() {
	switch {
	case p.ShowsSteps(), p.HasTry():
	case p.reading.due != nil || p.IsCued():
		p.takeCue()
	case p.resumes:
		p.resumes = false
		p.run(p.playCommand())
	case !p.played:
		p.playFirst(p.PlaysThrough)
	case p.waitsForAnswer() && !p.Quiz.InView && !p.waits():
		p.run(untilMove)
	}
}

func (p *Player) playFirst(through bool) {
	if p.look.Reduced || p.Task != nil || p.ShowsSteps() {
		return
	}
	p.played, p.goesThrough = true, through
	stops := p.Report.Stops
	switch {
	case p.Report.Endless:
		p.run(untilMove)
	case p.CanPlay(): // from its end, it starts again with a rest at its first stop
		p.run("seek stop="+stops[len(stops)-1].ID, p.playCommand())
	}
}

func (p *Player) playCommand() string {
	if p.goesThrough {
		return "play"
	}
	return untilMove
}

// Tick lets time pass, and reports whether that has changed the figure.
func (p *Player) Tick(elapsed time.Duration) bool {
	version := p.session.Version()
	p.pass(elapsed)
	if version == p.session.Version() {
		return false
	}
	p.update()
	return true
}

// pass is Tick without the drawing.
func (p *Player) pass(elapsed time.Duration) {
	if p.session.Idle() {
		return
	}
	p.session.Tick(elapsed)
	if !p.HasTry() {
		p.holdForAnswer()
	}
}

func (p *Player) stopIndex(id string) int {
	return slices.IndexFunc(p.Report.Stops, func(stop bare.Stop) bool { return stop.ID == id })
}

// HasStop reports whether a stop is in the figure's range.
func (p *Player) HasStop(id string) bool { return slices.Contains(p.own.StopIDs(), id) }

// CanPlay is false for a figure that is one still.
func (p *Player) CanPlay() bool { return len(p.Report.Stops) > 1 || p.Report.Endless }

// reached is how near a stop the playhead must be to rest at it, in beats or in stops.
const reached = 1e-3

// Position is the playhead, counted in stops: 1.5 is halfway from the second to the third.
func (p *Player) Position() float32 {
	stops, beat := p.Report.Stops, p.Report.Beat
	for i := 0; i+1 < len(stops); i++ {
		if next := stops[i+1].Beat; beat+reached < next {
			way := (beat - stops[i].Beat) / (next - stops[i].Beat)
			if way < reached {
				way = 0
			}
			return float32(i) + way
		}
	}
	return p.lastPosition()
}

func (p *Player) lastPosition() float32 { return float32(max(len(p.Report.Stops)-1, 0)) }

// Share is how much of the range has been played.
func (p *Player) Share() float32 { return p.Position() / max(p.lastPosition(), 1) }

func (p *Player) seek(position float32) {
	stops, index := p.Report.Stops, int(position)
	switch {
	case index >= len(stops):
	case position == float32(index):
		p.run("seek stop=" + stops[index].ID)
	default:
		beat := draw.Lerp(stops[index].Beat, stops[index+1].Beat, position-float32(index))
		p.run(fmt.Sprintf("seek beat=%.3f", beat))
	}
}

// Game is nil unless the figure is a machine with cards, which draws its own line and time bar.
func (p *Player) Game() *bare.Game {
	if machine := p.Report.Offer.Machine; machine != nil {
		return machine.Game
	}
	return nil
}

// Line is the text under the picture.
func (p *Player) Line() string {
	if p.ShowsSteps() {
		return ""
	}
	if machine := p.Report.Offer.Machine; machine != nil {
		return machine.Line
	}
	if p.HasTry() { // the author's lines were written for the scene as told
		return p.lineWith(func(stop string) string {
			return p.Report.Stops[p.stopIndex(stop)].Title
		})
	}
	return p.lineWith(p.Live.Line)
}

// lineWith is the line of the stop at which the figure rests, or else the action on the way to the
// next. Without an action, that stop's line comes early, and without that, the last one stays.
func (p *Player) lineWith(lineOf func(stop string) string) string {
	stops, at := p.Report.Stops, int(p.Position())
	switch {
	case len(stops) == 0:
		return ""
	case p.Position() == float32(at):
		return lineOf(stops[at].ID)
	}
	return cmp.Or(stops[at+1].Action, lineOf(stops[at+1].ID), lineOf(stops[at].ID))
}

// PointsToQuestion reports whether the line says that a question waits below: if nothing else
// keeps the figure still, or if a move would answer it unseen.
func (p *Player) PointsToQuestion() bool {
	return p.played && !p.HasTry() && p.waitsForAnswer() && (!p.waits() || !p.Quiz.InView)
}
