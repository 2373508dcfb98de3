package migrate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/text/packed"
)

// formerDefault is a value that the simulator took up to version 15, where Kafka takes another.
type formerDefault struct {
	verb, setting string
	// neededBy finds the commands without which it changes nothing.
	neededBy *regexp.Regexp
	// ruledOutBy finds the arguments with which the command took another value.
	ruledOutBy *regexp.Regexp
	// twoBrokersAt is the argument that names the cluster in which the default was two replicas, if
	// that had two brokers. With one broker it was one, as it is today.
	twoBrokersAt string
}

// target stands in a setting for the alias of a MirrorMaker's target.
const target = "TARGET"

const noAutoCreation = "auto.create.topics.enable=false"

var formerDefaults = []formerDefault{
	{verb: "cluster", setting: noAutoCreation},
	{verb: "cluster", setting: "auto.leader.rebalance.enable=false"},
	{verb: "cluster", setting: "offsets.topic.num.partitions=1",
		neededBy: regexp.MustCompile(`group|consumer|reset-offsets|mirror`)},
	{verb: "cluster", setting: "transaction.state.log.num.partitions=1",
		neededBy: regexp.MustCompile(`transaction|exactly\.once`)},
	{verb: "consumer", setting: "group.protocol=consumer", ruledOutBy: regexp.MustCompile(
		` (session\.timeout\.ms|heartbeat\.interval\.ms|partition\.assignment\.strategy)=`)},
	{verb: "mirrormaker", setting: "emit.heartbeats.enabled=false"},
	{verb: "mirrormaker", setting: "offset-syncs.topic.replication.factor=2", twoBrokersAt: "from"},
	{verb: "mirrormaker", setting: "checkpoints.topic.replication.factor=2", twoBrokersAt: "on"},
	{verb: "mirrormaker", setting: target + ".offset.storage.replication.factor=2",
		twoBrokersAt: "on"},
}

// formerReader reads the commands of one history in their order, because what one of them has
// relied on depends on the others.
type formerReader struct {
	history  string
	defaults []formerDefault
	brokers  brokerCounts
}

// newReader leaves automatic creation on for a MirrorMaker that can make its copies in no other
// way. In Kafka it then copies, as it did here.
func newReader(commands []string, defaults []formerDefault, brokers brokerCounts) formerReader {
	if brokers.lacksBrokersForCopies(commands) {
		defaults = slices.DeleteFunc(slices.Clone(defaults),
			func(d formerDefault) bool { return d.setting == noAutoCreation })
	}
	return formerReader{history: strings.Join(commands, "\n"), defaults: defaults, brokers: brokers}
}

// missingIn has the arguments that the next command needs in order to mean what it meant.
func (r *formerReader) missingIn(command string) (arguments string) {
	r.brokers.note(command)
	command = asMirrorMaker(command)
	verb, _, _ := strings.Cut(command, " ")
	for _, d := range r.defaults {
		if verb != d.verb || !r.reliesOn(command, d) {
			continue
		}
		setting := strings.Replace(d.setting, target, targetAlias(command), 1)
		if name, _, _ := strings.Cut(setting, "="); !strings.Contains(command, " "+name+"=") {
			arguments += " " + setting
		}
	}
	return arguments
}

// reliesOn reports whether a default matters to a command that does not set it.
func (r *formerReader) reliesOn(command string, d formerDefault) bool {
	return (d.neededBy == nil || d.neededBy.MatchString(r.history)) &&
		(d.ruledOutBy == nil || !d.ruledOutBy.MatchString(command)) &&
		(d.twoBrokersAt == "" || r.brokers.holdsTwo(number(command, d.twoBrokersAt, 1)))
}

// History writes the defaults of version 15 into the lines of a stored history or draft.
func History(text string) string { return withDefaults(text, formerDefaults) }

func withDefaults(text string, defaults []formerDefault) string {
	clean := lesson.Normalize([]byte(text))
	lines, isChanged := strings.Split(clean, "\n"), false
	commands := lesson.Commands([]byte(clean))
	var texts []string
	for _, command := range commands {
		texts = append(texts, command.Text)
	}
	reader := newReader(texts, defaults, brokerCounts{})
	for _, command := range commands {
		arguments := reader.missingIn(command.Text)
		if arguments == "" {
			continue
		}
		line, before := &lines[command.At-1], command.Text
		if !strings.Contains(*line, before) { // it goes on in the next line, or has other spaces
			before = command.Verb
		}
		*line, isChanged = strings.Replace(*line, before, before+arguments, 1), true
	}
	if !isChanged {
		return text
	}
	return strings.Join(lines, "\n")
}

// formerMark is the first letter of a packed text that has the defaults of version 15. A link that
// an article has written names no version, so this letter is all that tells.
const formerMark = "a"

// repacked gives a packed text today's first letter, and reports whether it had the former one.
func repacked(text string) (now string, isFormer bool) {
	rest, isFormer := strings.CutPrefix(text, formerMark)
	if !isFormer {
		return text, false
	}
	return packed.Mark + rest, true
}

// withFormerHistory leaves a damaged text to the reader of links, which reports it.
func withFormerHistory(l link.Link) link.Link {
	carried, isFormer := repacked(l.Get("history"))
	if !isFormer {
		return l
	}
	text, damage := packed.Unpack(carried, trace.LinkBytesMax, lesson.BytesMax)
	if damage != nil || len(text) > lesson.BytesMax {
		return l.With("history", carried)
	}
	return l.With("history", packed.Pack(History(string(text))))
}

// brokersBefore counts the brokers of what a link's moves go on from: the history that it
// carries, or else its lesson.
func brokersBefore(l link.Link, base *lesson.Lesson) (brokers brokerCounts) {
	if l.Get("history") == "" {
		return brokersOf(base)
	}
	carried, _ := repacked(l.Get("history"))
	text, _ := packed.Unpack(carried, trace.LinkBytesMax, lesson.BytesMax) // damage is told later
	for _, command := range lesson.Commands(text) {
		brokers.note(command.Text)
	}
	return brokers
}

// withFormerDefaults is History for the commands in j.
func withFormerDefaults(l link.Link, earlier error) (link.Link, error) {
	if l.Get("j") == "" {
		return l, earlier
	}
	j, damage := trace.ParseLink(l.Get("j"))
	var commands []string
	for _, entry := range j.Lines {
		commands = append(commands, entry.Text)
	}
	reader := newReader(commands, formerDefaults, brokerCounts{}) // j has the whole history
	j.Lines = slices.Clone(j.Lines)
	for i, entry := range j.Lines {
		j.Lines[i].Text += reader.missingIn(entry.Text)
	}
	if len(j.Lines) == 0 {
		return l.Without("j"), cmp.Or(earlier, damage)
	}
	return l.With("j", j.Link()), cmp.Or(earlier, damage)
}

// withFormerMoves is History for the commands that a player has typed into a game. The book's
// machines state their own settings.
func withFormerMoves(l link.Link, base *lesson.Lesson) link.Link {
	if l.Get("moves") == "" {
		return l
	}
	reader := formerReader{defaults: formerDefaults, brokers: brokersBefore(l, base)}
	items := gameplay.UnpackItems(l.Get("moves"))
	for i, item := range items {
		if command, isTyped := strings.CutPrefix(item, gameplay.Typed+" "); isTyped {
			reader.history = command
			items[i] += reader.missingIn(command)
		}
	}
	if slices.Equal(items, gameplay.UnpackItems(l.Get("moves"))) {
		return l
	}
	return l.With("moves", gameplay.PackItems(items))
}
