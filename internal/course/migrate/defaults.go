package migrate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"highwater/core/lesson"
	"highwater/core/trace"
	"highwater/internal/base/link"
	"highwater/internal/base/packed"
	"highwater/internal/gameplay"
)

// formerDefault is a value that the simulator took up to version 15, where Kafka takes another.
type formerDefault struct {
	verb, setting string
	// neededBy finds the commands without which it changes nothing.
	neededBy *regexp.Regexp
	// ruledOutBy finds the arguments with which the command took another value.
	ruledOutBy *regexp.Regexp
}

var formerDefaults = []formerDefault{
	{verb: "cluster", setting: "auto.create.topics.enable=false"},
	{verb: "cluster", setting: "auto.leader.rebalance.enable=false"},
	{verb: "cluster", setting: "offsets.topic.num.partitions=1",
		neededBy: regexp.MustCompile(`group|consumer|reset-offsets|mirror`)},
	{verb: "cluster", setting: "transaction.state.log.num.partitions=1",
		neededBy: regexp.MustCompile(`transaction|exactly\.once`)},
	{verb: "consumer", setting: "group.protocol=consumer", ruledOutBy: regexp.MustCompile(
		` (session\.timeout\.ms|heartbeat\.interval\.ms|partition\.assignment\.strategy)=`)},
}

// isMissingIn reports whether a command of a history has relied on the default.
func (d formerDefault) isMissingIn(command, history string) bool {
	verb, _, _ := strings.Cut(command, " ")
	name, _, _ := strings.Cut(d.setting, "=")
	return verb == d.verb && !strings.Contains(command, " "+name+"=") &&
		(d.neededBy == nil || d.neededBy.MatchString(history)) &&
		(d.ruledOutBy == nil || !d.ruledOutBy.MatchString(command))
}

// missingIn has the arguments that a command needs in order to mean what it meant.
func missingIn(command, history string, defaults []formerDefault) (arguments string) {
	for _, d := range defaults {
		if d.isMissingIn(command, history) {
			arguments += " " + d.setting
		}
	}
	return arguments
}

// History writes the defaults of version 15 into the lines of a stored history or draft.
func History(text string) string { return withDefaults(text, formerDefaults) }

func withDefaults(text string, defaults []formerDefault) string {
	clean := lesson.Normalize([]byte(text))
	lines, isChanged := strings.Split(clean, "\n"), false
	for _, command := range lesson.Commands([]byte(clean)) {
		arguments := missingIn(command.Text, clean, defaults)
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

// withFormerDefaults is History for the commands in j.
func withFormerDefaults(l link.Link, earlier error) (link.Link, error) {
	if l.Get("j") == "" {
		return l, earlier
	}
	j, damage := trace.ParseLink(l.Get("j"))
	all := j.String()
	j.Lines = slices.Clone(j.Lines)
	for i, entry := range j.Lines {
		j.Lines[i].Text += missingIn(entry.Text, all, formerDefaults)
	}
	if len(j.Lines) == 0 {
		return l.Without("j"), cmp.Or(earlier, damage)
	}
	return l.With("j", j.Link()), cmp.Or(earlier, damage)
}

// withFormerMoves is History for the commands that a player has typed into a game. The book's
// machines state their own settings.
func withFormerMoves(l link.Link) link.Link {
	items := gameplay.UnpackItems(l.Get("moves"))
	for i, item := range items {
		if command, isTyped := strings.CutPrefix(item, gameplay.Typed+" "); isTyped {
			items[i] += missingIn(command, command, formerDefaults)
		}
	}
	if slices.Equal(items, gameplay.UnpackItems(l.Get("moves"))) {
		return l
	}
	return l.With("moves", gameplay.PackItems(items))
}
