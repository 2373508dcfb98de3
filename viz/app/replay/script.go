package replay

import (
	"errors"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// ErrNoOwner says that a scene has nothing to which a setting belongs.
var ErrNoOwner = errors.New("nothing in this scene has that setting")

// Script is a lesson's commands up to the end of one scene. Unlike a History it keeps their order,
// and not their times: "kill b1" after a produce means "once that has its answer", however long the
// answer takes.
type Script struct {
	timeline *trace.Timeline
	commands []command
	last     int // the step at which the scene ends
	end      *world.World
	work     int64 // that it has taken
	cast     subject.Cast
}

// command is an entry of the journal, whose steps are those after entry.At, up to end.
type command struct {
	entry trace.Entry
	line  line.Line // zero for a clock step
	end   int
	meant meaning
	// named waits for the message of a record, and is given after the command with the index start.
	named string
	start int
}

// ScriptOf reads a timeline up to a step. Only the members of the cast get a changed setting.
func ScriptOf(tl *trace.Timeline, last int, cast subject.Cast) *Script {
	end := trace.NewPlayer(tl, last)
	s := &Script{timeline: tl, last: last, end: end.World(), work: end.Work(), cast: cast}
	entries := tl.Journal().Lines
	for i := 0; i < len(entries) && entries[i].At < last; i++ {
		c := command{entry: entries[i], end: last}
		if i+1 < len(entries) {
			c.end = min(entries[i+1].At, last)
		}
		if !c.entry.IsClock() {
			c.line, _ = line.Parse(c.entry.Command()) // it has been played
		}
		if fault, isFault := aboutMessage(c.entry); isFault {
			s.addMeaning(&c, fault)
		}
		s.commands = append(s.commands, c)
	}
	return s
}

func (s *Script) addMeaning(c *command, fault world.Command) {
	var producer string
	c.meant, c.named, producer = meaningOf(c.entry.Text, fault, s.timeline.World(c.entry.At))
	for i := range s.commands {
		if starts(s.commands[i].line, producer) {
			c.start = i
		}
	}
}

// End is the world at the scene's end, which is only to be read.
func (s *Script) End() *world.World { return s.end }

// between is the time from the end of one step of the script to the end of another.
func (s *Script) between(from, to int) api.Span {
	return api.Span(endOf(s.timeline, to) - endOf(s.timeline, from))
}

// castFor is who gets a change: those on stage, or everybody if none of them has its setting.
func (s *Script) castFor(change Change) (subject.Cast, error) {
	for _, cast := range []subject.Cast{s.cast, {}} {
		getsIt := func(c command) bool { return s.gets(&c, change, cast) }
		if slices.ContainsFunc(s.commands, getsIt) {
			return cast, nil
		}
	}
	return subject.Cast{}, ErrNoOwner
}

// gets reports whether a command has a place for a change, and is about a member of a cast.
func (s *Script) gets(c *command, change Change, cast subject.Cast) bool {
	l := c.line
	if len(change.configsIn(s.end, l)) == 0 {
		return false
	}
	switch change.Setting.scope {
	case ofTopic:
		return cast.Topics.Allows(l.Value("topic"))
	case ofProducer, ofConsumer:
		return cast.Clients.Allows(l.Value("client")) ||
			slices.Contains(cast.Clients, l.Value("group"))
	}
	return true
}

// Present lists the values that a change would replace. It is empty if they are defaults which the
// simulator does not tell.
func (s *Script) Present(change Change) ([]string, error) {
	cast, err := s.castFor(change)
	if err != nil {
		return nil, err
	}
	values := change.Setting.inEffect(s.end, cast)
	for i := range s.commands {
		if c := &s.commands[i]; c.line.Verb == "consume" && s.gets(c, change, cast) {
			values = append(values, valueInConsume(c.line, change.Setting.Key))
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

// Believed lists the changes that are commonly expected to matter, as NAME=VALUE, for a scene that
// declares none. They are the weakest and the strongest value of each guarantee.
func Believed(w *world.World) (changes []string) {
	for _, key := range []string{"acks", "enable.idempotence", "min.insync.replicas"} {
		values := strings.Fields(Find(key).safer)
		if key == "min.insync.replicas" {
			values = values[:min(len(values), len(cluster.Brokers(w)))]
		}
		for _, value := range slices.Compact([]string{values[0], values[len(values)-1]}) {
			changes = append(changes, key+"="+value)
		}
	}
	return changes
}
