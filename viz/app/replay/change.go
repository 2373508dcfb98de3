package replay

import (
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/configs"
	"highwater/core/metadata"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/rerun"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
)

// Change is another value of a setting, or a lesson's remedy. The zero value changes nothing.
type Change struct {
	Setting *configs.Config
	Value   string
	Remedy  *lesson.Remedy
	// isForAll gives it to a transactional producer too, though Kafka will refuse it there.
	isForAll bool
}

// weakens reports whether the change gives up a guarantee that a world has.
func (c Change) weakens(w *world.World) bool {
	if c.Setting == nil {
		return false
	}
	safer := c.Setting.Safer.Words()
	return slices.ContainsFunc(inEffect(w, c.Setting, subject.Cast{}), func(value string) bool {
		return slices.Index(safer, value) > slices.Index(safer, c.Value)
	})
}

// Implied lists the clients' configs that differ between the ends of two runs, other than those
// that the change names. Kafka rejects some pairs, and turns idempotence on or off to suit others.
func (c Change) Implied(own, other *world.World) (list []string) {
	if c.Setting == nil {
		return nil
	}
	for _, key := range []string{"acks", "enable.idempotence", "retries",
		"max.in.flight.requests.per.connection"} {
		if c.Setting.Key == key {
			continue
		}
		for _, changed := range other.Producers {
			before := own.Producer(changed.Client.Name)
			if before == nil {
				continue
			}
			setting := configs.Config{Key: key}
			value := setting.ValueIn(changed.Client.Config.Get)
			if setting.ValueIn(before.Client.Config.Get) == value {
				continue
			}
			if config := key + "=" + value; !slices.Contains(list, config) {
				list = append(list, config)
			}
		}
	}
	isConverted := func(m world.Member) bool {
		before := own.Member(m.Name)
		return before != nil && !before.Config.Classic && m.Config.Classic
	}
	if c.Setting.Key != ProtocolKey && slices.ContainsFunc(other.Members, isConverted) {
		list = append(list, ProtocolKey+"=classic")
	}
	return list
}

// settings are those that the change sets in a scope.
func (c Change) settings(in configs.Owner) []lesson.Setting {
	const strategy = "partition.assignment.strategy"
	classic := lesson.Setting{Name: ProtocolKey, Value: "classic"}
	switch {
	case c.Remedy != nil:
		return remedyConfigs(c.Remedy, in)
	case c.Setting == nil || c.Setting.Owner != in:
		return nil
	case c.Setting.Key == autoCommitKey: // without it, the application has to commit
		return []lesson.Setting{{Name: autoCommitKey, Value: c.Value},
			{Name: "highwater.commit.sync", Value: strconv.FormatBool(c.Value == "false")}}
	case c.Setting.Key == sessionKey: // under KIP-848, the broker decides it
		return []lesson.Setting{classic, {Name: sessionKey, Value: c.Value}}
	case c.Setting.Key == ProtocolKey && c.Value == "eager":
		return []lesson.Setting{classic, {Name: strategy, Value: "RangeAssignor"}}
	case c.Setting.Key == ProtocolKey && c.Value == "cooperative":
		return []lesson.Setting{classic, {Name: strategy, Value: "CooperativeStickyAssignor"}}
	}
	return []lesson.Setting{{Name: c.Setting.Key, Value: c.Value}}
}

// remedyConfigs returns the configs that a remedy sets in a scope. A remedy sets no configs of
// consumers or of MirrorMaker.
func remedyConfigs(remedy *lesson.Remedy, in configs.Owner) []lesson.Setting {
	switch in {
	case configs.Cluster:
		return remedy.Cluster
	case configs.Topic:
		return remedy.Topic
	case configs.Producer:
		return remedy.Producer
	}
	return nil
}

// edit is nil for the zero Change.
func (c Change) edit() rerun.Edit {
	if c == (Change{}) {
		return nil
	}
	return c.apply
}

// apply returns a command with the change's configs in place of those that conflict with them. A
// command that changes configs keeps its other effects, but cannot undo the change.
func (c Change) apply(w *world.World, l line.Line) line.Line {
	l.Args = slices.Clone(l.Args)
	for _, s := range c.configsIn(w, l) {
		switch {
		case s.Name == factorKey:
			l.Args = withFactor(w, l, s.Value)
		case s.Name == partitionsKey:
			l.Args = withPartitions(l, s.Value)
		case l.Verb == "consume":
			given, _ := l.Get(argumentOfConsume[s.Name])
			l.Args = slices.DeleteFunc(l.Args,
				func(a line.Arg) bool { return !a.Word() && a.Key == given.Key })
			l.Args = append(l.Args, line.Arg{Key: s.Name, Vals: []string{s.Value}})
		default:
			l.Args = slices.DeleteFunc(l.Args,
				func(a line.Arg) bool { return !a.Word() && conflicts(s, a.Key, a.Text()) })
			l.Args = append(l.Args, line.Arg{Key: s.Name, Vals: []string{s.Value}})
		}
	}
	return l
}

// configsIn lists the change's configs that belong in a command.
func (c Change) configsIn(w *world.World, l line.Line) []lesson.Setting {
	owner, hasSettings := rerun.OwnerOf(w, l)
	if !hasSettings {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.settings(owner)),
		func(s lesson.Setting) bool { return !c.takes(l, s) })
}

// argumentOfConsume has the only configs of a consumer that reads once.
var argumentOfConsume = map[string]string{isolationKey: "isolation", resetKey: resetKey}

// takes reports whether a config belongs in a command of the config's scope, by four rules:
//   - An alter or configure command takes only a config that it already sets or deletes.
//   - A consume command takes only what it has an argument for.
//   - A topic command takes every config, unless the topic holds the consumers' offsets.
//   - Any other command takes every config, except that a transactional producer stays idempotent.
func (c Change) takes(l line.Line, s lesson.Setting) bool {
	switch l.Verb {
	case "consume":
		return argumentOfConsume[s.Name] != ""
	case "alter", "configure":
		_, given := l.Get(s.Name)
		deleted, _ := l.Get("delete")
		return given || slices.Contains(deleted.Vals, s.Name)
	case "topic":
		return l.Value("topic") != metadata.ConsumerOffsets
	}
	_, transactional := l.Get("transactional.id")
	return c.isForAll || !transactional || !endsIdempotence(s)
}

// endsIdempotence reports whether a config turns idempotence off, or has a value that Kafka rejects
// in an idempotent producer.
func endsIdempotence(s lesson.Setting) bool {
	if s.Name == "enable.idempotence" {
		return s.Value == "false"
	}
	return actions.Displaces("enable.idempotence", "true", s.Name, s.Value)
}

// conflicts reports whether a command's config, given as key and value, has to make way for s. The
// config makes way if both set the same key, or if Kafka rejects the pair.
func conflicts(s lesson.Setting, key, value string) bool {
	switch {
	case key == "enable.idempotence" && value == "true" && endsIdempotence(s):
		return true
	case s.Name == segmentKey && key == configs.SmallSegmentKey:
		return true
	case strings.Contains(key, "->"): // MirrorMaker's has the prefix of a flow
		return strings.HasSuffix(key, "."+s.Name)
	case s.Name == ProtocolKey && s.Value == "consumer":
		return slices.Contains([]string{ProtocolKey, "partition.assignment.strategy", sessionKey,
			"heartbeat.interval.ms"}, key)
	}
	return actions.Displaces(s.Name, s.Value, key, value)
}

// withFactor returns the arguments of a topic with another replication factor. An assignment keeps
// its first brokers, and gets those that follow its last one.
func withFactor(w *world.World, l line.Line, value string) []line.Arg {
	args := slices.DeleteFunc(l.Args, func(a line.Arg) bool { return a.Key == "replicas" })
	at := slices.IndexFunc(args, func(a line.Arg) bool { return a.Key == "assignment" })
	if at < 0 {
		return append(args, line.Arg{Key: "replicas", Vals: []string{value}})
	}
	factor, _ := strconv.Atoi(value) // it is one of the setting's values
	var brokers, partitions []string
	for _, b := range cluster.BrokerList(w, 0) {
		brokers = append(brokers, b.ID.String())
	}
	for _, partition := range args[at].Vals {
		replicas := strings.Split(partition, ":")
		next := slices.Index(brokers, replicas[len(replicas)-1]) + 1
		for _, id := range slices.Concat(brokers[next:], brokers[:next]) {
			if !slices.Contains(replicas, id) {
				replicas = append(replicas, id)
			}
		}
		partitions = append(partitions, strings.Join(replicas[:min(factor, len(replicas))], ":"))
	}
	args[at].Vals = partitions
	return args
}

// withPartitions repeats an assignment's partitions, so that the same brokers have the topic.
func withPartitions(l line.Line, value string) []line.Arg {
	args := slices.DeleteFunc(l.Args, func(a line.Arg) bool { return a.Key == partitionsKey })
	at := slices.IndexFunc(args, func(a line.Arg) bool { return a.Key == "assignment" })
	if at < 0 {
		return append(args, line.Arg{Key: partitionsKey, Vals: []string{value}})
	}
	count, _ := strconv.Atoi(value) // it is one of the setting's values
	args[at].Vals = slices.Repeat(args[at].Vals, count)[:count]
	return args
}
