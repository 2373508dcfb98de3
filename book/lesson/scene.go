package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/world"
)

// The limits of a scene: the values of its buttons, the names in its cast, and its tries.
const (
	buttonsMax = 5
	castMax    = 16
	triesMax   = 6
)

// markedScene is a scene mark that has been played. Its cast may be created later.
type markedScene struct {
	subject.Scene
	claim   Say
	premise Say
	cast    []string
	line    int
}

// checkScenes requires that each scene has a name of its own, and a stop.
func (l *Lesson) checkScenes(found *problems) {
	var names []string
	for i := range l.Blocks {
		b := &l.Blocks[i]
		if b.Verb != "scene" {
			continue
		}
		text, fillErr := l.fill(b.Text, nil)
		ln, parseErr := line.Parse(text)
		if fillErr != nil || parseErr != nil { // take has reported it
			continue
		}
		scene, err := l.parseScene(ln)
		rest := l.Blocks[i+1:]
		next := slices.IndexFunc(rest,
			func(b Block) bool { return b.isStop() || b.Verb == "scene" })
		switch {
		case slices.Contains(names, scene.Name):
			err = fmt.Errorf("duplicate scene %q", scene.Name)
		case l.hasOnlyLines() && len(names) > 0:
			err = errors.New("a history has one picture, so it takes one scene")
		case l.hasOnlyLines():
		case next < 0 || !rest[next].isStop():
			err = fmt.Errorf("scene %s has no stop: add a say after it", scene.Name)
		case l.declaresClock:
			err = errors.New("a lesson with clock=running has no scenes")
		}
		found.add(b.At, cmp.Or(err, l.checkShownIf(b, ln)))
		names = append(names, scene.Name)
		l.sceneScreens = append(l.sceneScreens, cmp.Or(scene.Screen, l.Screen))
	}
}

func (l *Lesson) parseScene(ln line.Line) (subject.Scene, error) {
	play, _ := ln.Get("play")
	large, _ := ln.Get("large")
	scene := subject.Scene{Name: ln.Value("name"), Screen: ln.Value("screen"), Play: play.Vals,
		Large: large.Vals, Control: ln.Value("control"), Form: subject.Form(ln.Value("as"))}
	inSteps, _ := ln.Get("steps-show")
	scene.HasNoSteps, scene.StepParts = ln.Value("steps") == "off", inSteps.Vals
	scene.Tries = listIn(ln, "try")
	if scene.Control != "" {
		scene.Form = cmp.Or(scene.Form, subject.Handle)
	}
	if cast, _ := ln.Get("cast"); len(cast.Vals) > castMax {
		return scene, fmt.Errorf("cast=: at most %d names", castMax)
	}
	var kinds []string
	for _, kind := range event.Kinds() {
		kinds = append(kinds, kind.String())
	}
	parts := append(partsOf(cmp.Or(scene.Screen, l.Screen)), "records")
	return scene, cmp.Or(
		allAmong(scene.Play, kinds, "play=: there is no event"),
		allAmong(scene.Large, parts, "large=: this screen has no part"),
		allAmong(scene.StepParts, parts[:len(parts)-1], "steps-show=: this screen has no part"),
		l.checkControl(&scene), checkTries(scene.Tries))
}

func checkTries(tries []string) error {
	if len(tries) > triesMax {
		return fmt.Errorf("try=: at most %d values", triesMax)
	}
	for _, try := range tries {
		_, value, _ := strings.Cut(try, "=")
		if value == "" {
			return fmt.Errorf("try=: %.40q needs a value, as in try=(acks=1)", try)
		}
	}
	return nil
}

func allAmong(names, known []string, message string) error {
	for _, name := range names {
		if !slices.Contains(known, name) {
			return fmt.Errorf("%s %.40q%s", message, name, hint(line.Nearest(name, known)))
		}
	}
	return nil
}

func (l *Lesson) checkControl(scene *subject.Scene) error {
	if scene.Control == "" {
		if scene.Form != "" {
			return errors.New("as= needs the parameter to change: add control= to the scene")
		}
		return nil
	}
	if err := l.checkValues("control", scene.Control); err != nil {
		return err
	}
	switch values := len(l.param(scene.Control).Values); {
	case scene.Form == subject.Switch && values != 2:
		return fmt.Errorf("as=switch: param %s needs two values=, off and then on", scene.Control)
	case scene.Form == subject.Arrows && values != 2:
		return fmt.Errorf("as=arrows: param %s needs two values=, the start from B and then from A",
			scene.Control)
	case scene.Form == subject.Buttons && values > buttonsMax:
		return fmt.Errorf("as=buttons: param %s has %d values; the limit is %d", scene.Control,
			values, buttonsMax)
	}
	return nil
}

// beginScene plays a scene mark.
func (r *runner) beginScene(b *Block, ln line.Line) error {
	markedIf, err := stopConditions(ln)
	if err != nil || !r.now().all(markedIf) {
		return err
	}
	scene, err := r.Lesson.parseScene(ln)
	scene.From = r.player.Len()
	cast, _ := ln.Get("cast")
	mark := markedScene{Scene: scene, cast: cast.Vals, line: b.At}
	if err == nil && len(b.Says) > 0 {
		texts := b.say(r.now())
		mark.claim, err = r.withParams(texts.Say)
		if err == nil {
			mark.premise, err = r.withParams(texts.Note)
		}
	}
	r.scenes = append(r.scenes, mark)
	r.time = nil
	return err
}

// joinScene puts a stop into the latest scene.
func (r *runner) joinScene(s *Stop) error {
	if len(r.scenes) == 0 {
		return nil
	}
	mark := &r.scenes[len(r.scenes)-1]
	mark.From = min(mark.From, s.Step) // back= can reach behind the mark
	s.Scene, s.Claim, s.Premise = mark.Scene, mark.claim, mark.premise
	if mark.Control == "" {
		return nil
	}
	if s.Slider != "" && s.Slider != mark.Control {
		return fmt.Errorf("slider=: scene %s already has the control %s", mark.Name, mark.Control)
	}
	if !s.Sandbox {
		s.Slider = mark.Control
	}
	return nil
}

// resolveCasts sorts each cast by kind, once the lesson has created all its names.
func (r *runner) resolveCasts() {
	for _, mark := range r.scenes {
		var cast subject.Cast
		for _, name := range mark.cast {
			switch {
			case hasBroker(r.player.World(), name):
				cast.Brokers = append(cast.Brokers, name)
			case slices.Contains(r.clients, name):
				cast.Clients = append(cast.Clients, name)
			case slices.Contains(r.names, name), hasTopic(r.player.World(), name):
				cast.Topics = append(cast.Topics, name)
				isInternal := name == metadata.ConsumerOffsets || name == metadata.TransactionState
				if isInternal && r.Lesson.arrangementAt(mark.Screen) == subject.Flow {
					r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, mark.line,
						fmt.Errorf("cast=: the cluster screen does not draw the internal topic %s",
							name)})
				}
			default:
				r.Failed = append(r.Failed, &Error{r.Lesson.Name, mark.line,
					r.unknownActor("cast", name)})
			}
		}
		for i := range r.Stops {
			if r.Stops[i].Scene.Name == mark.Name {
				r.Stops[i].Scene.Cast = cast
			}
		}
	}
}

// Climax is the index of the stop that has a scene's outcome, or -1. It is the last such stop of
// the story. One that offers a cure counts only if no outcome comes before it.
func Climax(stops []Stop, scene string) int {
	climax := -1
	for i := range stops {
		s := &stops[i]
		isNarrative := s.Ask == nil && !s.Advice && !s.Sandbox
		tells := isNarrative && (s.Cure == nil || climax < 0)
		if s.Scene.Name == scene && s.Outcome != "" && tells {
			climax = i
		}
	}
	return climax
}

// checkOwner requires that the owner of an outcome exists at its stop.
func (r *runner) checkOwner(name string, w *world.World) error {
	if name == "" || hasBroker(w, name) || slices.Contains(r.names, name) {
		return nil
	}
	return r.unknownActor("owner", name)
}

func (r *runner) unknownActor(argument, name string) error {
	return fmt.Errorf("%s=: there is no broker, client or topic %.40q%s", argument, name,
		hint(line.Nearest(name, r.names)))
}

func hasBroker(w *world.World, name string) bool {
	for b := range w.AllBrokers() {
		if b.ID.String() == name {
			return true
		}
	}
	return false
}
