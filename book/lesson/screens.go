package lesson

import (
	"cmp"
	"slices"

	"highwater/explain/subject"
)

// screen is what a name in screen= stands for. It keeps those names out of all other code.
type screen struct {
	name        string
	arrangement subject.Arrangement
	// layers are drawn at every stop and hidden left out, unless a stop says otherwise.
	layers, hidden []string
	// usual are the parts of its full picture, if that does not have all.
	usual []string
}

// inFiles shows one replica in its segments, with more layers.
func inFiles(name string, layers ...string) screen {
	return screen{name: name, layers: append(layers, "segments"),
		hidden: []string{"followers", "leader"}, usual: append(listedParts(name), "clients")}
}

// screens begins with that of a lesson which names none.
var screens = []screen{
	inFiles("stage"), inFiles("calendar"), inFiles("checklist"), inFiles("settings"),
	inFiles("index", "indexes"), inFiles("start", "recovery"),
	{name: "replicas", usual: listedParts("replicas")},
	{name: "cluster", arrangement: subject.Flow},
	{name: "mirror", arrangement: subject.Sites},
	{name: "producer", arrangement: subject.Requests},
}

func screenNamed(name string) *screen {
	return &screens[max(slices.IndexFunc(screens,
		func(s screen) bool { return s.name == name }), 0)]
}

// screenFor names the first with an arrangement. isOneLog leaves out the followers of Logs.
func screenFor(a subject.Arrangement, isOneLog bool) string {
	return screens[slices.IndexFunc(screens, func(s screen) bool {
		return s.arrangement == a && (a != subject.Logs || isOneLog == (s.hidden != nil))
	})].name
}

// ScreenParts are those with which a picture begins, by the name that the grammar has checked.
func ScreenParts(name string) subject.Parts {
	s := screenNamed(name)
	return subject.Parts{Arrangement: s.arrangement, Shown: slices.Clone(s.layers),
		Hidden: slices.Clone(s.hidden), Usual: s.usual}
}

// Arrangement is that of the lesson's own screen.
func (l *Lesson) Arrangement() subject.Arrangement { return screenNamed(l.Screen).arrangement }

// arrangementAt is that of a scene's screen, which may be empty.
func (l *Lesson) arrangementAt(screen string) subject.Arrangement {
	return screenNamed(cmp.Or(screen, l.Screen)).arrangement
}
