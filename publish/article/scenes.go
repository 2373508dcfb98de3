package article

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/contactsheet"
	"highwater/viz/app"
)

// warnOfScenes warns of a block with at alone that opens on the end of another story.
func (f *Figure) warnOfScenes(name string, run *lesson.Run) {
	if f.value("at") == "" || f.value("scene")+f.value("from")+f.value("to") != "" {
		return
	}
	var scenes []string
	for i := range run.Stops {
		if slices.Contains(f.stops, run.Stops[i].ID) {
			scenes = append(scenes, run.Stops[i].Scene.Name)
		}
	}
	scenes = slices.Compact(scenes)
	if len(scenes) > 1 {
		f.warnAt(name, "at", "at: the figure opens on %s, which ends another scene; write "+
			"`scene: %s` instead", f.stops[0], scenes[len(scenes)-1])
	}
}

// LoneTask names the task that is all that a figure's stops show, or else returns "".
func LoneTask(run *lesson.Run, stops []string) string {
	for i := range run.Stops {
		stop := &run.Stops[i]
		if slices.Equal(stops, []string{stop.ID}) && contactsheet.OffersTask(stop) {
			return stop.ID
		}
	}
	return ""
}

// warnOfTask warns of a scene that needs the key task to be of any use.
func (f *Figure) warnOfTask(name string, run *lesson.Run) {
	if task := LoneTask(run, f.stops); task != "" && f.value("scene") != "" {
		f.warnAt(name, "scene", "scene: %s is a task, shown without its goal and moves; write "+
			"`task: %s` instead", f.value("scene"), task)
	}
}

// warnOfDropped warns of the named parts for which even the highest figure on a phone has no room.
func (f *Figure) warnOfDropped(name string, s *app.Session) error {
	if err := s.OpenLink(f.link.With("lang", f.lang).String()); err != nil {
		return err
	}
	height := s.FigureHeight(narrowWidth)
	for _, stop := range f.stops {
		if err := s.Do("seek stop=" + stop); err != nil {
			return err
		}
		if dropped := s.DroppedParts(narrowWidth, height); len(dropped) > 0 {
			f.warnAt(name, "show", "on a phone, the figure has no room for %s; hide a part, or "+
				"put fewer brokers on stage", strings.Join(dropped, ", "))
		}
	}
	return f.open(s)
}
