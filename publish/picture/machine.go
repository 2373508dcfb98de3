package picture

import (
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/viz/app"
	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/paint/soft"
	"highwater/viz/theme"
)

// A machine's GIF plays it again from its start, with a pointer that makes the reader's moves.

const (
	machineFrame = coarseFrameDelay * 10 * api.Millisecond
	// Of a long pause, only the first pauseHead and the last pauseTail are shown.
	pauseHead, pauseTail = 10 * api.Second, 2 * api.Second
	// skipMost is the longest wait that a running clock takes in one step.
	skipMost = 10 * api.Minute
)

// press is one of the reader's commands. If it begins a move, button is the line of that move.
type press struct {
	at              api.Time
	command, button string
}

// performance is what a reader has done with a machine up to a moment.
type performance struct {
	presses []press
	end     api.Time
	// tours is set for a machine with cards that has moves or a solution, which it plays itself.
	tours bool
	// hasCards says that the picture has the line.
	hasCards bool
}

// moment is one frame of a performance.
type moment struct {
	line    string
	next    *press   // nil after the last
	left    api.Span // until next
	pressed bool     // a command has just been given
}

// performanceOf reads a session's history. A machine that nobody has touched runs for one loop.
func performanceOf(s *app.Session) (p performance) {
	if game := gameOf(s); game != nil {
		p.hasCards, p.tours = true, game.Tour != "" || game.HasNext
	}
	run, step := s.History(), s.Status().Step
	start := run.Stops[0].Step
	own := slices.DeleteFunc(slices.Clone(run.Timeline.Journal().Lines),
		func(e trace.Entry) bool { return e.RunOn || e.At < start || e.At >= step })
	for len(own) > 0 {
		button, commands := moveOf(run, own)
		for _, entry := range own[:commands] {
			p.presses = append(p.presses,
				press{run.Timeline.World(entry.At).Now, entry.Text, button})
			button = ""
		}
		own = own[commands:]
	}
	p.end = run.Timeline.World(step).Now
	if len(p.presses) == 0 {
		p.end = max(p.end, run.Timeline.World(start).Now.Add(loopLeast*api.Second))
	}
	return p
}

// moveOf finds the longest move with which some entries begin, and counts its commands. A journal
// holds only those. An entry that begins no move stands alone, without a button.
func moveOf(run *lesson.Run, entries []trace.Entry) (button string, commands int) {
	step := entries[0].At
	w := run.Timeline.World(step)
	for _, move := range run.Stops[0].Moves {
		n := len(move.Commands)
		if n <= commands || n > len(entries) || !move.Offered(w, run.Timeline, step) {
			continue
		}
		var given []string
		for _, entry := range entries[:n] {
			given = append(given, entry.Text)
		}
		for _, object := range possibleObjects(&move, given) {
			if made, err := move.CommandsIn(w, object); err != nil || !slices.Equal(made, given) {
				continue
			}
			button, commands = "move "+move.ID, n
			if move.On == subject.AnyRecord || move.On == object && object != "" {
				button += " on=" + object
			}
		}
	}
	return button, max(commands, 1)
}

// possibleObjects are those on which a move may have been made. Only its commands name a message or
// a record.
func possibleObjects(move *lesson.Move, commands []string) []string {
	switch move.On {
	case subject.AnyRequest, subject.AnyResponse, subject.AnyRecord:
		return strings.Fields(strings.ReplaceAll(strings.Join(commands, " "), "=", " "))
	}
	return []string{move.On}
}

func clockOf(s *app.Session) api.Time {
	return s.Timeline().World(s.FigureReport().Step).Now
}

// play starts the machine again, and yields each frame with the session at it.
func (p performance) play(s *app.Session) iter.Seq2[moment, error] {
	if p.tours {
		return tour(s)
	}
	return func(yield func(moment, error) bool) {
		player := performer{session: s, performance: p}
		err := player.start()
		for err == nil && yield(player.moment(), nil) && !player.isDone() {
			err = player.advance()
		}
		if err != nil {
			yield(moment{}, err)
		}
	}
}

func gameOf(s *app.Session) *bare.Game { return s.FigureReport().Offer.Machine.Game }

// tour yields the frames in which a machine with cards plays its moves in both worlds.
func tour(s *app.Session) iter.Seq2[moment, error] {
	return func(yield func(moment, error) bool) {
		if err := s.Do("machine tour"); err != nil {
			yield(moment{}, err)
			return
		}
		for m := (moment{}); yield(m, nil) && !s.Idle(); {
			s.Tick(coarseFrameDelay * 10 * time.Millisecond)
			game := gameOf(s)
			left := api.Span(game.ComingIn) * api.Millisecond
			m = moment{next: &press{button: game.Coming}, left: left,
				pressed: m.next != nil && (m.next.button != game.Coming || left > m.left)}
		}
	}
}

// performer plays a performance, whose presses are those still to come.
type performer struct {
	performance
	session        *app.Session
	now, lastPress api.Time
	pressed        bool
}

func (p *performer) start() error {
	if err := p.session.Do("begin"); err != nil {
		return err
	}
	p.now = clockOf(p.session)
	p.lastPress = p.now
	return p.session.Do("play")
}

func (p *performer) isDone() bool { return len(p.presses) == 0 && p.now >= p.end }

func (p *performer) moment() moment {
	m := moment{pressed: p.pressed}
	if machine := p.session.FigureReport().Offer.Machine; machine != nil && !p.hasCards {
		m.line = machine.Line
	}
	if len(p.presses) > 0 {
		m.next, m.left = &p.presses[0], api.Span(p.presses[0].at-p.now)
	}
	return m
}

// advance plays one frame in halves, so that rounding cannot carry it past the tick of a press.
func (p *performer) advance() error {
	const halfFrame = coarseFrameDelay * 5 * time.Millisecond
	p.pressed = false
	for range 2 {
		if err := p.giveDueCommands(); err != nil {
			return err
		}
		p.session.Tick(halfFrame)
		p.now = clockOf(p.session)
	}
	return p.skipPause()
}

func (p *performer) giveDueCommands() error {
	for len(p.presses) > 0 && p.presses[0].at <= p.now {
		if err := p.session.Do(p.presses[0].command); err != nil {
			return fmt.Errorf("%s cannot be played again: %w", p.presses[0].command, err)
		}
		p.now = clockOf(p.session)
		p.presses, p.lastPress, p.pressed = p.presses[1:], p.now, true
	}
	return nil
}

func (p *performer) skipPause() error {
	until := p.end
	if len(p.presses) > 0 {
		until = p.presses[0].at
	}
	for p.now >= p.lastPress.Add(pauseHead) && p.now.Add(pauseTail+api.Second) < until {
		span := min(api.Span(until-p.now)-pauseTail, skipMost)
		if err := p.session.Do("wait " + span.String()); err != nil {
			return err
		}
		before := p.now
		p.now = clockOf(p.session)
		if p.now <= before {
			return fmt.Errorf("the clock stands still at %s", api.Span(before))
		}
	}
	return nil
}

// rehearse plays a performance without drawing, to count its frames and fit its lines.
func (p performance) rehearse(s *app.Session, o Options, t *theme.Theme,
	limit int) (frames int, band lineBand, err error) {
	band.words = t.Words(theme.Head)
	for m, err := range p.play(s) {
		if err != nil {
			return 0, band, err
		}
		frames++
		if frames > limit {
			return 0, band, fmt.Errorf("the GIF needs more than %d frames, the limit at this "+
				"size; choose fewer moves or a smaller size", limit)
		}
		if s.FigureHeight(o.Width) > 0 && !p.hasCards { // the other layouts have a caption
			band.fit(m.line, o.Width)
		}
	}
	return frames, band, nil
}

func writeMachineGIF(w io.Writer, s *app.Session, o Options, fitted bool) error {
	p, colours := performanceOf(s), coloursOf(s)
	frames, band, err := p.rehearse(s, o, colours, o.frameLimit())
	if err != nil {
		return err
	}
	if !fitted {
		o.Height = band.takeFrom(o.Height)
	}
	next, stop := iter.Pull2(p.play(s))
	defer stop()
	hand := pointer{at: draw.P(o.Width/2, o.Height/2)}
	return soft.Animation(w, colours, o.Scale, func(n int) (*draw.Frame, int, error) {
		m, err, more := next()
		if err == nil && more {
			err = o.report(n, frames)
		}
		if err != nil || !more {
			return nil, 0, err
		}
		f := hand.over(band.under(o.frame(s), m.line), m, colours)
		f = withProgress(f, float32(n+1)/float32(frames), colours.Line, colours.Focus)
		if n == frames-1 {
			return f, int(100 * max(readingSeconds(m.line), endHold)), nil
		}
		return f, coarseFrameDelay, nil
	})
}
