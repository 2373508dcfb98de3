package answer

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/core/event"
	"highwater/explain/fate"
	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/sim/world"
	"highwater/text/markup"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/words/fates"
)

// Setting is a config that a run's own line gives a value, for one topic or client or for all.
type Setting struct {
	*configs.Config
	// Name is the one that the line uses, and Value what it gives. That is empty for a default.
	Name, Value string
	// topic and client are empty if it is for all.
	topic, client string
	// isOneOfMany says that the run gives the config another value too, earlier or elsewhere.
	isOneOfMany bool
}

// Settings lists those of the run's lines that the table of configs has, in its order. Of several
// values for the same owner, the last counts.
func (r Run) Settings() (list []Setting) {
	for _, entry := range r.Timeline.Journal().Lines {
		if l, err := line.Parse(entry.Text); err == nil && entry.At < r.Last && !entry.IsClock() {
			for _, s := range r.settingsIn(l) {
				for i := range list {
					if old := &list[i]; old.Config == s.Config && old.Value != s.Value {
						old.isOneOfMany, s.isOneOfMany = true, true
					}
				}
				list = append(slices.DeleteFunc(list, func(old Setting) bool {
					return old.Config == s.Config && old.topic == s.topic && old.client == s.client
				}), s)
			}
		}
	}
	rows := slices.Collect(configs.All())
	sorting.Stable(list, func(a, b Setting) int {
		return slices.Index(rows, a.Config) - slices.Index(rows, b.Config)
	})
	return slices.DeleteFunc(list,
		func(s Setting) bool { return r.isOffStage(Finding{topic: s.topic, client: s.client}) })
}

func (r Run) settingsIn(l line.Line) (list []Setting) {
	owner, isOwned := rerun.OwnerOf(r.World, l)
	for _, a := range l.Args {
		s := Setting{Config: configs.Of(owner, a.Key), Name: a.Key, Value: a.Text()}
		switch owner {
		case configs.Cluster:
			s.Config = cmp.Or(s.Config, configs.OfSynonym(configs.Topic, a.Key))
		case configs.Topic:
			s.topic = l.Value("topic")
		default:
			s.client = cmp.Or(l.Value("client"), l.Value("group"))
		}
		if isOwned && s.Config != nil && !a.Word() {
			list = append(list, s)
		}
	}
	return list
}

// settings says what each has decided, unless another finding names it. The second list has those
// whose part was routine, and then those that decided nothing.
func (r Run) settings(others []Finding) (decided, rest []Finding) {
	var idle []Setting
	var told []*configs.Config
	for _, s := range r.Settings() {
		isNamed := func(f Finding) bool { return f.Config == s.Key }
		f := r.Decision(s)
		isAlike := func(earlier Finding) bool {
			return earlier.Config == f.Config && earlier.value == f.value
		}
		switch {
		case slices.ContainsFunc(others, isNamed),
			slices.ContainsFunc(slices.Concat(decided, rest), isAlike):
			continue
		case !f.IsRoutine:
			decided = append(decided, f)
		case f.Reason != "":
			rest = append(rest, f)
		case f.Text != "":
			idle = append(idle, s)
			continue
		}
		told = append(told, s.Config)
	}
	for c := range configs.All() { // a default that has decided something
		isNamed := func(f Finding) bool { return f.Config == c.Key }
		// Other findings tell of the guarantees, and of what producers and brokers have gone
		// through.
		if c.Safer != "" || c.Owner == configs.Producer ||
			c.Owner == configs.Cluster && c.Cures != "" ||
			slices.Contains(told, c) || slices.ContainsFunc(others, isNamed) {
			continue
		}
		if f := r.Decision(Setting{Config: c, Name: c.Key}); !f.IsRoutine {
			decided, told = append(decided, f), append(told, c)
		}
	}
	idle = slices.DeleteFunc(idle, func(s Setting) bool { return slices.Contains(told, s.Config) })
	if idle != nil && r.Before == nil && r.isSameWithout(idle) {
		for _, s := range slices.CompactFunc(idle,
			func(a, b Setting) bool { return a.Config == b.Config }) {
			rest = append(rest, r.Decision(s))
		}
	}
	return decided, rest
}

// isSameWithout plays the run again without some settings. A rule can hold something back without
// reporting it, so only that shows that they have decided nothing. A choice gets another value
// instead, since its own may be the default.
func (r Run) isSameWithout(idle []Setting) bool {
	tried,
		err := rerun.ScriptOf(r.Timeline, r.Last).With(func(_ *world.World, l line.Line) line.Line {
		var args []line.Arg
		for _, a := range l.Args {
			i := slices.IndexFunc(idle, func(s Setting) bool { return s.Name == a.Key })
			if i < 0 {
				args = append(args, a)
			} else if other := idle[i].OtherChoice(a.Text()); other != "" {
				args = append(args, line.Arg{Key: a.Key, Vals: []string{other}})
			}
		}
		l.Args = args
		return l
	})
	return err == nil && tried.IsSame()
}

// Decision says what a setting has decided, or which test has kept it from deciding. Its Reason is
// empty in the second case, and its Text too if the setting has no rule that would tell.
func (r Run) Decision(s Setting) Finding {
	name := strings.ReplaceAll(s.Key, ".", "-")
	f := Finding{Config: s.Key, IsRemark: true, IsRoutine: true}
	rule := r.ruleOf(s.Config)
	f.Rule = rule
	for i, key := range slices.Concat(s.Decides.Words(), s.Explains.Words()) {
		ruling := r.rulingFor(s, key)
		if ruling == nil {
			continue
		}
		applied := s.appliedIn(ruling)
		text := r.firstOf("decided."+name+"-"+applied.Value, "decided."+key)
		if text == "" {
			continue
		}
		f.Short, f.Reason, f.value = r.say(text, r.argsOf(ruling)...), key, applied.Value
		f.Text = r.say("answer.decided", "what", f.Short,
			"setting", r.incident().Setting(applied.Name, applied.Value))
		if s.Value == "" || applied.Value == "" {
			f.Text = r.say("answer.decided-default", "name", markup.Code(s.Key), "what", f.Short)
		}
		if i >= len(s.Decides.Words()) {
			return f
		}
		// The reason's text would name the value that the run ends with.
		if ruling.Event.Why.Key() == key && (!s.isOneOfMany || applied.Value == s.Value) {
			f.Cause = r.Why(ruling.Event)
		}
		f.Cause, f.IsRoutine = sentences(f.Cause, rule), false
		return f
	}
	f.Short, f.Cause = r.optional("undecided."+name), rule
	if f.Short != "" {
		f.Text = r.say("answer.undecided", "what", f.Short,
			"setting", r.incident().Setting(s.Name, s.Value))
	}
	return f
}

// ruleOf says what holds of a setting in any run. It may be empty.
func (r Run) ruleOf(c *configs.Config) string {
	return r.optional("rule."+strings.ReplaceAll(c.Key, ".", "-"), "name", markup.Code(c.Key))
}

// rulingFor prefers a ruling with the setting's own value. It is nil if the rule has not applied.
func (r Run) rulingFor(s Setting, rule string) (found *fate.Ruling) {
	for _, ruling := range r.Rulings(s.Config, rule) {
		if r.concerns(s, &ruling.Event) && (found == nil || found.Value != s.Value &&
			ruling.Value == s.Value) {
			found = ruling
		}
	}
	return found
}

// appliedIn is the setting as it was in force at a ruling. Its Value is empty if that is not known.
func (s Setting) appliedIn(ruling *fate.Ruling) Setting {
	if ruling.Value != s.Value && (ruling.Value != "" || s.isOneOfMany) {
		s.Name, s.Value = s.Key, ruling.Value
	}
	return s
}

// concerns reports whether an event is on stage, and about the owner of a setting.
func (r Run) concerns(s Setting, e *event.Event) bool {
	if topic := cluster.TopicName(r.World, e.Topic); e.Topic >= 0 &&
		(!r.Cast.Topics.Allows(topic) || s.topic != "" && s.topic != topic) {
		return false
	}
	for _, id := range []api.NodeID{e.Node, e.Peer} {
		if id.IsClient() && s.Owner != configs.Topic {
			name := r.World.Name(id)
			return !r.isOffStage(Finding{client: name}) &&
				(s.client == "" || s.client == name || s.client == e.Group)
		}
	}
	return true
}

func (r Run) firstOf(keys ...string) string {
	if i := slices.IndexFunc(keys, r.Texts.Has); i >= 0 {
		return keys[i]
	}
	return ""
}

func (r Run) optional(key string, args ...any) string {
	if !r.Texts.Has(key) {
		return ""
	}
	return r.say(key, args...)
}

// argsOf adds to an event's own how often it came, how old its record was, and what its log had
// then.
func (r Run) argsOf(ruling *fate.Ruling) []any {
	e := ruling.Event
	var age api.Span
	last := max(e.From, e.To)
	if e.From < ruling.LogStart { // a deletion ends before the new log start
		last = ruling.LogStart - 1
	}
	for _, row := range r.Rows {
		if row.Step > 0 && row.Partition.Topic == e.Topic && row.Partition.Index == e.Part &&
			e.From <= row.Offset && row.Offset <= last {
			age = api.Span(ruling.At - row.At)
		}
	}
	after := ""
	if age >= api.Second {
		after = " " + r.say("answer.after", "ms", fates.RoughMS(age))
	}
	return append(story.LocalArgs(r.Texts, r.Lang, r.World, e), "n", ruling.Count, "after", after,
		"size", ruling.Size, "start", ruling.LogStart, "times", r.times(ruling.Count))
}

// times is empty for something that has happened once.
func (r Run) times(n int) string {
	if n == 1 {
		return ""
	}
	return " " + r.say("answer.times", "n", n)
}
