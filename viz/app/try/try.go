package try

import (
	"errors"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/viz/app/player"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/words/turns"
)

// Try is a scene that has been played with one change.
type Try struct {
	Run *player.Run
	// Start is the first moment that the change can affect.
	Start float32
	// Steps is what "Step by step" tells of it, and Title names the change there.
	Steps  turns.Range
	Title  string
	Result bare.TryResult
	// Text is the setting or the fault as a link has it. It is empty for a written branch.
	Text    string
	IsFault bool

	// change is set if a search can look for what would have to differ too.
	change replay.Change
	scene  *Scene
}

// Stage is those whose fates are compared.
func (t *Try) Stage() subject.Cast { return t.scene.stage }

// With tries a setting such as acks=1, or else some commands after a step, with ";" between them.
func (s *Scene) With(text string, step int) (*Try, error) {
	text = strings.TrimSpace(text)
	first, _, _ := strings.Cut(text, " ")
	if verb, isVerb := line.Find(first); isVerb && verb.Group == line.OnWorld {
		return s.withFault(text, step)
	}
	switch key, value, _ := strings.Cut(text, "="); {
	case key == "" || strings.TrimSpace(value) == "":
		return nil, s.Refuse("try.form")
	case strings.Contains(value, "="):
		return nil, s.Refuse("try.one-setting")
	}
	change, err := s.read(text)
	if err != nil {
		return nil, s.worded(err)
	}
	tried, err := s.script.With(change)
	if refusal, isRefusal := errors.AsType[*line.Error](err); isRefusal &&
		refusal.Key == line.ErrChoice { // of a command, which has fewer values than the setting
		return nil, s.Refuse("try.value-not-modelled", "change", textOf(change))
	}
	if err != nil {
		return nil, s.worded(err)
	}
	isIgnored := func(e event.Event) bool {
		return e.Why == why.ConfigIgnored &&
			eventview.ConfigWarning(&e).Setting == change.Setting.Key
	}
	for n := 1; n <= tried.Timeline.Len(); n++ {
		if slices.ContainsFunc(tried.Timeline.Step(n).Events, isIgnored) {
			return nil, s.Refuse("try.not-modelled", "name", change.Setting.Key)
		}
	}
	t := s.tell(s.compare(tried), change, s.nameOf(change))
	t.Text, t.change = textOf(change), change
	return t, nil
}

func (s *Scene) withFault(text string, step int) (*Try, error) {
	commands := line.Split(text)
	tried, err := s.script.WithFault(step, commands)
	if err != nil {
		return nil, s.worded(err)
	}
	text = strings.Join(commands, "; ")
	name := code(text)
	for _, fault := range s.Faults(step) {
		if fault.Line == Line(text) {
			name = fault.Label
		}
	}
	t := s.tell(s.compare(tried), replay.Change{}, name)
	t.Text, t.IsFault = text, true
	return t, nil
}

// worded gives a reader's words to the errors of package replay.
func (s *Scene) worded(err error) error {
	unknown, isUnknown := errors.AsType[*replay.UnknownError](err)
	switch {
	case isUnknown && unknown.Nearest != "":
		return s.Refuse("try.unknown-like", "name", short(unknown.Key), "other", unknown.Nearest)
	case isUnknown:
		return s.Refuse("try.unknown", "name", short(unknown.Key))
	case errors.Is(err, replay.ErrNoOwner):
		return s.Refuse("try.no-owner")
	case errors.Is(err, rerun.ErrTooMuchWork):
		return s.Refuse("try.too-much-work")
	}
	return err
}

func short(text string) string {
	const lengthMax = 80
	runes := []rune(strings.ReplaceAll(text, "`", "'"))
	if len(runes) > lengthMax {
		return string(runes[:lengthMax]) + "…"
	}
	return string(runes)
}

// code keeps a reader's text from being read as markup.
func code(text string) string { return "`" + short(text) + "`" }
