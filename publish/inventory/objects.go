package inventory

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/theme"
)

// Object is something that a figure draws.
type Object struct {
	// Name is the one that the picture has for it. Unlike a term's, it ignores renamed brokers.
	Name string
	// Stops are those that draw it, and Stop is the one to which its term leads. There are none in
	// a machine, or if it takes another value of the control.
	Stops []string
	Stop  string
	// AtOnce is set if the figure opens with it. Move is the one that brings it into a machine.
	AtOnce bool
	Move   string
	// Passing is set if a scene draws it only between its stops.
	Passing bool
	// StandIn names what its term lights while a machine does not draw it.
	StandIn string
	// Words are the first that are drawn in a part, by language.
	Words map[string]string
	// Colour is the index of a key's colour in the theme, if HasColour is set.
	Colour    int
	HasColour bool
	// Listed is set if it is worth offering to an author.
	Listed bool

	// onWide and onPhone tell where it is drawn with the figure's own value.
	onWide, onPhone bool
	phoneStops      []string
	// workingStops are those at which it is not stopped.
	workingStops []string
}

// Find returns the object of a term. A renamed broker also answers to its former number, unless
// another broker has taken that.
func (l *List) Find(term string) (Object, bool) {
	for name, object := range l.Drawn {
		if name != term && l.Term(object) == term {
			return object, true
		}
	}
	object, found := l.Drawn[term]
	return object, found
}

// Term is the name that an author should use for an object. A log goes by its topic's name, unless
// another object has that.
func (l *List) Term(object Object) string {
	topic, isLog := strings.CutPrefix(object.Name, subject.LogPrefix)
	if isLog && !l.Drawn[topic].Listed {
		return topic
	}
	return l.Brokers.Node(object.Name)
}

func (l *List) listObjects(still string, visible texts) {
	for name, object := range l.Drawn {
		object.Stop = object.chooseStop(still)
		if _, isDrawn := l.Drawn[object.StandIn]; !isDrawn || !l.IsMachine {
			object.StandIn = ""
		}
		l.Drawn[name] = object
		topic, isLog := strings.CutPrefix(name, subject.LogPrefix)
		if !object.Listed || isLog && !l.Partial && len(visible.among([]string{topic})) == 0 {
			continue
		}
		l.Objects = append(l.Objects, l.Term(object))
		if object.onWide && !object.onPhone && !l.Partial {
			l.WideOnly = append(l.WideOnly, l.Term(object))
		}
	}
	slices.Sort(l.Objects)
}

// chooseStop prefers a stop that draws the object at both widths, then one at which it is working,
// and then the figure's still.
func (o *Object) chooseStop(still string) string {
	stops := o.Stops
	for _, preferred := range [][]string{o.phoneStops, o.workingStops} {
		kept := slices.DeleteFunc(slices.Clone(stops),
			func(stop string) bool { return !slices.Contains(preferred, stop) })
		if len(kept) > 0 {
			stops = kept
		}
	}
	if slices.Contains(stops, still) {
		return still
	}
	return cmp.Or(stops...)
}

func (l *List) noteObjects(at sight) {
	isFirst := len(l.Drawn) == 0
	for _, shape := range vector.AppendNames(nil, at.Frame) {
		names := strings.Fields(shape.Names)
		for _, name := range names {
			object, known := l.Drawn[name]
			if !known {
				object = Object{Name: name, AtOnce: isFirst, Move: at.move, Passing: at.passing,
					StandIn: standIn(name, names, at.move)}
			}
			object.noteSight(at, !slices.Contains(names, subject.NameStopped))
			object.Listed = object.Listed || at.W == wide && isListed(name, names)
			if strings.HasPrefix(name, subject.KeyPrefix) && !object.HasColour {
				object.Colour, object.HasColour = colourOf(at.Frame, name)
			}
			l.Drawn[name] = object
		}
	}
	for i := range at.Groups {
		if g := &at.Groups[i]; l.Suggested == "" && hasName(g, subject.NameSuggested) {
			l.Suggested, l.SuggestedOn = moveOf(g.ID)
		}
	}
}

func hasName(g *draw.Group, name string) bool {
	return slices.Contains(strings.Fields(vector.NamesOf(g)), name)
}

// isListed reports whether to offer one of the names of a shape. Moves and numbers have their own
// lists. Only published terms may name a label as a key, or a broker by a topic that it holds.
func isListed(name string, names []string) bool {
	firstOf := func(kind string) int {
		return slices.IndexFunc(names, func(n string) bool { return subject.KindOf(n) == kind })
	}
	if name == subject.NameStopped || subject.NumberedPrefix(name) != "" {
		return false
	}
	switch kind := subject.KindOf(name); kind {
	case "key": // a label comes after the record's own key
		return name == names[firstOf(kind)] && !slices.Contains(names, subject.NamePile) &&
			!slices.Contains(names, subject.NameMarker)
	case "client": // a topic's name looks like a client's, but never has a colon
		return firstOf(subject.NameBroker) < 0 || strings.Contains(name, ":")
	}
	return !strings.HasPrefix(name, subject.MovePrefix)
}

func (o *Object) noteSight(at sight, working bool) {
	if at.aside {
		return
	}
	seen, stops := &o.onWide, &o.Stops
	if at.W == phone {
		seen, stops = &o.onPhone, &o.phoneStops
	}
	*seen = true
	if working && !slices.Contains(o.workingStops, at.stop) {
		o.workingStops = append(o.workingStops, at.stop)
	}
	if at.stop != "" && !slices.Contains(*stops, at.stop) {
		*stops = append(*stops, at.stop)
	}
}

// standIn is the route of a message, the move that has brought an object about, or the log that a
// record comes to. Names are all those of the object's shape.
func standIn(name string, names []string, move string) string {
	switch {
	case name == subject.AnyRequest || name == subject.AnyResponse:
		return subject.NameRoute
	case move != "":
		return subject.MovePrefix + move
	case slices.Contains(names, subject.NameRecord):
		return subject.NameLog
	}
	return ""
}

// colourOf finds the key's colour in which a frame paints an object.
func colourOf(frame *draw.Frame, name string) (colour int, found bool) {
	light := theme.Light()
	for i := range frame.Ops {
		op := &frame.Ops[i]
		if !hasName(&frame.Groups[op.Group], name) {
			continue
		}
		for colour := range subject.Grey {
			if tint := light.Key(colour); op.Fill == tint.Fill || op.Edge == tint.Edge {
				return colour, true
			}
		}
	}
	return 0, false
}
