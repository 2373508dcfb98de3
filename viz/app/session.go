package app

import (
	"fmt"
	"io/fs"
	"time"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/book/migrate"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/column"
	"highwater/viz/view"
	"highwater/viz/words/glossary"
)

// Source is one lesson file as text.
type Source struct {
	Name string
	Text string
}

// BuiltinSources are the lessons that ship, in reading order.
func BuiltinSources() (list []Source, err error) {
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		if err != nil {
			return nil, err
		}
		list = append(list, Source{Name: name + ".lesson", Text: string(text)})
	}
	return list, nil
}

// Chrome says how much of the page a frame draws by itself.
type Chrome = view.Chrome

// Full draws everything; Canvas draws the stage, a page the rest; Plate is a figure for texts.
const (
	Full   = view.Full
	Canvas = view.Canvas
	Plate  = view.Plate
)

// Options is what a session starts from.
type Options struct {
	Lessons []Source
	Texts   string // assets/texts
	Start   string // id of the lesson to open; the first by default
	Chrome  Chrome
	Lang    string // "ru" or "en"
	Theme   string // "light", "dark", "contrast" or "auto"
	Motion  string // "full", "none" or "auto"
	UI      string // "", "figure", "player", "lab" or "bare"

	// Sandbox opens a history on its picture, where its clock can go on and a press adds a line.
	// A line that its cluster cannot take is then skipped. Without it, a history opens on its
	// table, and such a line is an error.
	Sandbox bool

	// DeferParsing starts faster: each lesson is parsed, and its errors found, when it is opened.
	DeferParsing bool

	// SharesWith is a session with the same Lessons and Texts. Both then use the runs that either
	// has played and the figures that it has laid out, so they must not be used concurrently.
	SharesWith *Session

	SystemDark     bool // what "auto" means for the theme
	SystemReduced  bool // what "auto" means for motion
	SystemContrast bool // "auto" means the theme of high contrast
}

// Session is one learner's view of one lesson at one moment.
type Session struct {
	snapshot // of the present moment

	columnTopic columnTopic
	notices     notices
	output      output
	prepared    preparedSteps
	ahead       playedAhead
}

// notices are what the session has last said to the learner.
type notices struct {
	console Console
	said    string // the last announcement
	saidID  int
}

// New reads lessons and texts and opens the first lesson at its first stop.
func New(o Options) (*Session, error) {
	library, err := newLibrary(o)
	if err != nil {
		return nil, err
	}
	return newSession(o, library)
}

func newLibrary(o Options) (player.Library, error) {
	if o.SharesWith != nil {
		return *o.SharesWith.library, nil
	}
	library := player.NewLibrary()
	for _, src := range o.Lessons {
		if err := library.Add(src.Name, src.Text, o.DeferParsing); err != nil {
			return library, err
		}
	}
	return library, nil
}

func newSession(o Options, library player.Library) (*Session, error) {
	s := &Session{}
	s.snapshot = snapshot{terms: map[i18n.Lang]glossary.Glossary{},
		preferences: preferences{chrome: o.Chrome, display: newDisplay(o)}, library: &library,
		figure: &player.Figure{Layout: o.UI}, column: &column.Column{},
		layouts: &layouts{}, sandbox: &sandboxState{runsHistories: o.Sandbox}}
	if o.SharesWith != nil {
		s.layouts = o.SharesWith.layouts
	}
	s.playhead = player.NewPlayhead(s.figure)
	s.playhead.Reduced = s.display.reduced()
	var err error
	if s.texts, err = i18n.Parse(o.Texts); err != nil {
		return nil, fmt.Errorf("texts: %w", err)
	}
	if len(library.Lessons) == 0 {
		return nil, fmt.Errorf("no lessons")
	}
	s.setLang(o.Lang)
	s.journey = newJourney(s.library)
	start := max(s.library.Index(o.Start), s.library.Index(migrate.Successor(o.Start)), 0)
	return s, s.open(s.library.Lessons[start].ID, "", nil)
}

// changed notes that the picture and the status are out of date.
func (s *Session) changed() {
	s.forgetTransition()
	s.moved()
}

// moved is changed, where only the moment has.
func (s *Session) moved() {
	s.output.built, s.output.fresh = false, false
	s.version++
	s.texts = s.run().Reworded(s.texts)
	s.playhead.Reduced = s.display.reduced()
	s.journey.arrive(s.run(), s.playhead.Beat, s.reader.answers)
}

// rest jumps to a moment and stops there.
func (s *Session) rest(beat float32) {
	s.playhead.Rest(beat)
	s.changed()
}

// Tick moves a playing session by the elapsed time, at most 100 ms a call.
func (s *Session) Tick(elapsed time.Duration) {
	seconds := float32(min(max(elapsed, 0), 100*time.Millisecond).Seconds())
	if seconds == 0 || s.held() {
		return
	}
	if s.steps != nil && s.steps.Advance(seconds) {
		if s.output.built = false; s.idle() || s.figure.IsBare() || s.steps.IsReading() {
			s.moved()
		}
	}
	pace := float32(1)
	if s.machine != nil {
		pace = s.machine.Pace()
	}
	moved, err := s.playhead.Advance(seconds*pace, s.lang)
	s.noteClock(err)
	if moved {
		s.followMachine()
		s.expireRefusal(seconds)
		s.moved()
	}
}

// Beat is Status.Beat, without the cost of a status.
func (s *Session) Beat() float64 { return float64(s.playhead.Beat) }

// Idle reports that no call of Tick will change the picture until a line arrives.
func (s *Session) Idle() bool { return s.idle() }

// Timeline returns the one whose steps Status.Step counts. That is History's, except in a
// "What if", which has a timeline of its own.
func (s *Session) Timeline() *trace.Timeline {
	if s.steps != nil && s.steps.Parent != nil {
		return s.steps.Head.Run.Timeline
	}
	return s.run().Timeline
}

// History returns the timeline on screen, including the learner's own commands, with its stops.
// Failed and Warnings are those of the lesson itself.
func (s *Session) History() *lesson.Run {
	r := &lesson.Run{Lesson: s.run().Lesson, Timeline: s.run().Timeline, Stops: s.run().Stops}
	if p := s.run().Home().Played; p != nil {
		r.Variant, r.Set, r.Failed, r.Warnings = p.Variant, p.Set, p.Failed, p.Warnings
		r.Displaced = p.Displaced
	}
	if s.run().Written != nil {
		r.Stops = s.run().WrittenStops()
	}
	return r
}

// Version grows by one whenever Status would answer differently.
func (s *Session) Version() int { return s.version }
