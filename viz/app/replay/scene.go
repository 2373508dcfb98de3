package replay

import (
	"errors"
	"slices"

	"highwater/core/configs"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/sim/world"
)

// ErrNoOwner says that a scene has nothing to which a setting belongs.
var ErrNoOwner = errors.New("nothing in this scene has that setting")

// Scene is a lesson's commands up to the end of one scene. Only its cast gets a changed setting.
type Scene struct {
	*rerun.Script
	Cast subject.Cast
}

// With plays it again with other settings. An error says why Kafka refuses one.
func (s Scene) With(changes ...Change) (*rerun.Tried, error) {
	var casts []subject.Cast
	for _, change := range changes {
		cast, err := s.castFor(change)
		if err != nil {
			return nil, err
		}
		casts = append(casts, cast)
	}
	return s.Script.With(func(w *world.World, l line.Line) line.Line {
		for i, change := range changes {
			if s.gets(l, change, casts[i]) {
				change.isForAll = true
				l = change.apply(w, l)
			}
		}
		return l
	})
}

// castFor is who gets a change: those on stage, or everybody if none of them has its setting.
func (s Scene) castFor(change Change) (subject.Cast, error) {
	for _, cast := range []subject.Cast{s.Cast, {}} {
		if slices.ContainsFunc(s.Lines(),
			func(l line.Line) bool { return s.gets(l, change, cast) }) {
			return cast, nil
		}
	}
	return subject.Cast{}, ErrNoOwner
}

// gets reports whether a command has a place for a change, and is about a member of a cast.
func (s Scene) gets(l line.Line, change Change, cast subject.Cast) bool {
	change.isForAll = true
	if len(change.configsIn(s.End(), l)) == 0 {
		return false
	}
	switch change.Setting.Owner {
	case configs.Topic:
		return cast.Topics.Allows(l.Value("topic"))
	case configs.Producer, configs.Consumer:
		return cast.Clients.Allows(l.Value("client")) ||
			slices.Contains(cast.Clients, l.Value("group"))
	}
	return true
}

// Present lists the values that a change would replace. It is empty if they are defaults which the
// simulator does not tell.
func (s Scene) Present(change Change) ([]string, error) {
	cast, err := s.castFor(change)
	if err != nil {
		return nil, err
	}
	values := inEffect(s.End(), change.Setting, cast)
	for _, l := range s.Lines() {
		if l.Verb == "consume" && s.gets(l, change, cast) {
			values = append(values, valueInConsume(l, change.Setting.Key))
		}
	}
	slices.Sort(values)
	return slices.DeleteFunc(slices.Compact(values), func(v string) bool { return v == "" }), nil
}

func valueInConsume(l line.Line, key string) string {
	switch given := l.Value(argumentOfConsume[key]); {
	case given != "":
		return given
	case key == isolationKey:
		return "read_uncommitted"
	}
	return "earliest"
}
