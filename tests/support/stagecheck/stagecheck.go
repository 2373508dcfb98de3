package stagecheck

import (
	"fmt"
	"slices"

	"highwater/book/lesson"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// tolerance is the distance that nobody sees, in points.
const tolerance = 1

// Moves plays the open variant, with every value of each scene's control. It reports each actor and
// each log that changes its place within a scene, and each scene that has no actor.
func Moves(s *app.Session, sizes ...draw.Pt) ([]string, error) {
	w := watcher{session: s, sizes: sizes, seen: map[thing]sighting{}, acted: map[string]bool{}}
	history := s.History()
	stops := slices.Clone(history.Stops)
	if err := w.watch("", func(*lesson.Stop) bool { return true }); err != nil {
		return nil, err
	}
	for _, p := range history.Lesson.Params {
		controlled := func(stop *lesson.Stop) bool {
			return slices.ContainsFunc(stops, func(other lesson.Stop) bool {
				return other.Slider == p.Name && other.Scene.Name == stop.Scene.Name
			})
		}
		at := slices.IndexFunc(stops,
			func(stop lesson.Stop) bool { return stop.Slider == p.Name && stop.Ask == nil })
		if at < 0 {
			continue
		}
		if err := w.watchValues(stops[at].ID, controlled); err != nil {
			return nil, err
		}
	}
	for _, stop := range stops {
		if name := stop.Scene.Name; !w.acted[name] {
			w.acted[name] = true
			w.faults = append(w.faults, fmt.Sprintf("scene %q has no broker and no client", name))
		}
	}
	return w.faults, nil
}

type thing struct {
	scene, path string
	size        draw.Pt
}

type sighting struct {
	box      draw.Box
	where    string
	reported bool
}

type watcher struct {
	session *app.Session
	sizes   []draw.Pt
	seen    map[thing]sighting
	acted   map[string]bool // by scene
	faults  []string
}

// watchValues tries the values of the control at a stop, and then restores the first.
func (w *watcher) watchValues(stop string, wanted func(*lesson.Stop) bool) error {
	if err := w.session.Do("seek stop=" + stop); err != nil {
		return err
	}
	slider := w.session.Status().Slider
	if slider == nil { // the variant has a value of its own
		return nil
	}
	for _, position := range slider.Positions {
		if err := w.session.Do(position.Line); err != nil {
			return err
		}
		if err := w.watch(" with "+position.Line, wanted); err != nil {
			return err
		}
	}
	return w.session.Do(slider.Positions[slider.At].Line)
}

// watch looks at some stops, and at the way between two of one scene.
func (w *watcher) watch(setting string, wanted func(*lesson.Stop) bool) error {
	stops, listed := w.session.History().Stops, slices.Clone(w.session.Status().Stops)
	for i := range stops {
		stop := &stops[i]
		if !wanted(stop) {
			continue
		}
		if err := w.look("seek stop="+stop.ID, stop, stop.ID+setting); err != nil {
			return err
		}
		if i == 0 || setting != "" || stops[i-1].Scene.Name != stop.Scene.Name {
			continue
		}
		halfway := fmt.Sprint("seek beat=", (listed[i-1].Beat+listed[i].Beat)/2)
		if err := w.look(halfway, stop, "the way to "+stop.ID); err != nil {
			return err
		}
	}
	return nil
}

func (w *watcher) look(command string, stop *lesson.Stop, where string) error {
	if err := w.session.Do(command); err != nil {
		return err
	}
	for _, size := range w.sizes {
		f := w.session.Frame(size.X, size.Y)
		for i, g := range f.Groups {
			place := g.Box
			switch {
			case g.Role == draw.RoleClient || g.Role == draw.RoleBroker:
				w.acted[stop.Scene.Name] = true
			case g.Role == draw.RoleLog && f.Groups[g.Parent].Role != draw.RoleLog:
				place.W = 0 // it may grow, and its segments may scroll
			default:
				continue
			}
			w.note(thing{stop.Scene.Name, f.Path(i), size}, sighting{box: place, where: where})
		}
	}
	return nil
}

func (w *watcher) note(t thing, now sighting) {
	first, known := w.seen[t]
	if !known {
		w.seen[t] = now
		return
	}
	still := first.box.Holds(now.box, tolerance) && now.box.Holds(first.box, tolerance)
	if first.reported || still {
		return
	}
	w.seen[t] = sighting{reported: true}
	w.faults = append(w.faults, fmt.Sprintf("%g×%g: %s is %.0f at %s, and %.0f at %s", t.size.X,
		t.size.Y, t.path, first.box, first.where, now.box, now.where))
}
