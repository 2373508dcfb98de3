package app

import (
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/book/migrate"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/secret"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// Do performs one line and is the only entrance for everything that a learner does: the lines of
// sim/line's table, the world's verbs with or without a "do" before them. An error says what was
// wrong in English; Status tells it in the session's language.
func (s *Session) Do(typed string) error {
	text := strings.TrimSpace(lesson.WithoutSecrets(typed))
	if text == "" {
		return nil
	}
	err := s.performWithAnyName(strings.TrimSpace(strings.TrimPrefix(text, "do ")), text)
	if err != nil {
		s.notices.console = Console{Line: text, Error: s.words(err)}
		if strings.HasPrefix(text, "do ") { // from a button, so the console may be out of sight
			s.menu.problem = s.notices.console.Error
		}
		s.reader.refused = s.notices.console
		s.changed()
	} else if !strings.HasPrefix(text, "hover") {
		s.reader.refused = Console{}
	}
	if console := &s.notices.console; err == nil && strings.Contains(text, secret.Hidden) {
		console.Output = proofread.SecretRemoved.In(amount.Lang(s.lang)) + "\n" + console.Output
	}
	return err
}

// performWithAnyName also takes the names that a lesson of the book has dropped, which a page that
// embeds it may still send.
func (s *Session) performWithAnyName(text, whole string) error {
	failure := s.perform(text, whole)
	if l := s.run().Lesson; failure != nil && !l.Limited() {
		if current := migrate.Command(l.ID, text); current != text {
			return s.perform(current, whole)
		}
	}
	return failure
}

// perform runs a command. whole is the text as the console shows it.
func (s *Session) perform(text, whole string) error {
	if kafkacli.Is(text) {
		return s.runTool(text, whole)
	}
	l, err := line.Parse(text)
	if err != nil {
		return err
	}
	defer s.changed()
	defer s.followMachine()
	if isPlayback, err := s.playSteps(l); isPlayback {
		return err
	}
	if s.asksWhy(l) {
		return s.explainGame()
	}
	verb, _ := line.Find(l.Verb)
	c, onWorld := commands[l.Verb], verb.Group == line.OnWorld
	if !c.keepsMenu && !s.stepsInMenu(l.Verb) {
		s.leaveMenu(onWorld)
	}
	if err := s.checkPlayed(); err != nil && (onWorld || c.edits) {
		s.menu.problem = s.words(err)
		return err
	}
	if !c.keepsSteps {
		s.leaveSteps()
	}
	if onWorld || c.closesReplay || c.closesTry {
		s.leaveTry()
	}
	if onWorld || c.closesReplay {
		s.comparison.Close(&s.playhead, player.Replayed)
	}
	switch {
	case onWorld:
		err = s.actNow(l, text)
		if err == nil {
			s.reader.tuned = "" // the caption now tells the result
		}
		return err
	case verb.Group == line.OnLook:
		return s.inspect(l, whole)
	case c.do == nil:
		return &line.Error{Key: line.ErrNotWorld, Col: 1, Got: l.Verb}
	}
	if c.closesForm {
		s.reader.tuned = ""
	}
	if c.showsControls {
		s.keepControls()
	}
	if c.needsClock && !s.run().Live() {
		err = s.refuse("error.sandbox-only")
	} else {
		err = c.do(s, l)
	}
	if err != nil && c.errorInCaption {
		s.menu.problem = s.words(err)
	}
	return err
}

func (s *Session) toggle(line.Line) error {
	if s.replaying() && s.playhead.AtEnd() {
		s.comparison.GoToParting(&s.playhead, true)
		return nil
	}
	s.playhead.Toggle(s.lang)
	return nil
}

// begin goes to the beginning. A machine starts again.
func (s *Session) begin() error {
	if s.machine != nil {
		return s.machine.Restart()
	}
	s.playhead.Rest(0)
	return nil
}

func (s *Session) undo() error {
	left := s.run()
	if !s.playhead.Undo() {
		return s.refuse("error.nothing-to-undo")
	}
	if left.Home() != s.run().Home() && !left.Forked {
		// It was played with the values that are taken back.
		s.comparison.Close(&s.playhead, player.Variants)
	}
	return nil
}

func (s *Session) redo() error {
	if !s.playhead.Redo() {
		return s.refuse("error.nothing-to-redo")
	}
	return nil
}

func (s *Session) setLang(name string) {
	s.lang = i18n.EN
	if name == "ru" {
		s.lang = i18n.RU
	}
}

func (s *Session) setTheme(name string) { s.display.theme = name }

func (s *Session) setMotion(name string) {
	s.display.motion = name
	s.playhead.Settle()
}

func (s *Session) setLayout(name string) error {
	s.figure.Layout = name
	s.playhead.Beat = s.playhead.Clamp(s.playhead.Beat)
	if r := s.run(); r.IsPartial() && !s.figure.IsBare() {
		return s.replay(r.Variant, r.Settings)
	}
	return nil
}

func (s *Session) seek(l line.Line) error {
	if id := l.Value("stop"); id != "" {
		i := s.run().FindStop(id)
		if i < 0 {
			return s.unknownStop(id)
		}
		s.rest(s.run().StopBeat(i))
		return nil
	}
	s.keepControls()
	if text := l.Value("beat"); text != "" {
		beat, err := strconv.ParseFloat(text, 32)
		if err != nil || beat != beat {
			return &line.Error{Key: line.ErrNumber, Got: text}
		}
		s.rest(float32(beat))
		return nil
	}
	s.rest(s.run().Plan.Beat(int(l.Number("step", 0))))
	return nil
}

// speeds are the factors of playback.
var speeds = [...]struct {
	name, mark string // in a line, and on a button
	f          float32
}{{"1/4", "¼×", 0.25}, {"1/2", "½×", 0.5}, {"1", "1×", 1}, {"2", "2×", 2}, {"4", "4×", 4},
	{"8", "8×", 8}}

func (s *Session) setSpeed(text string) error {
	f, err := strconv.ParseFloat(text, 32)
	for _, sp := range speeds {
		if sp.name == text {
			f, err = float64(sp.f), nil
		}
	}
	if err != nil || !(f >= 0.25 && f <= 8) {
		return &line.Error{Key: line.ErrChoice, Got: text, Want: "1/4, 1/2, 1, 2, 4, 8"}
	}
	s.playhead.Speed = float32(f)
	s.changed()
	return nil
}

func (s *Session) scroll(dx string) error {
	f, err := strconv.ParseFloat(dx, 32)
	if err != nil || f != f {
		return &line.Error{Key: line.ErrNumber, Got: dx}
	}
	s.view.Pan = min(max(s.view.Pan+float32(f), 0), 1e7)
	s.changed()
	return nil
}

// zoom changes how many offsets the stage shows.
func (s *Session) zoom(how string) {
	const factor, most = 1.6, 4096
	old := s.view.Zoom
	switch how {
	case "in":
		s.view.Zoom = min(old*factor, most)
	case "out":
		s.view.Zoom = max(old/factor, 1)
	default:
		s.view = view.View{Zoom: 1}
	}
	if how != "fit" && old > 0 { // the middle of the view stays where it is
		half := s.output.size.X * 0.36
		s.view.Pan = max((s.view.Pan+half)*s.view.Zoom/old-half, 0)
		s.view.Pan = min(s.view.Pan, 2*half*(s.view.Zoom-1))
	}
}
