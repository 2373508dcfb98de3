package lesson

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"highwater/explain/drill"
	"highwater/sim/line"
	"highwater/text/amount"
	"highwater/text/brokerids"
	"highwater/text/stems"
)

// renameSetting gives topics, keys, clients, values and brokers other names: its value is
// "OLD=NEW, value:OLD=NEW, broker:1=0". A variant and a reader set it like a parameter, unless the
// lesson has a parameter of this name.
const renameSetting = "rename"

const (
	renamesMax    = 32
	newNameLength = 40
)

type renaming struct{ from, to string }

// result is the new name, with the prefix of its kind.
func (r renaming) result() string { return renameKind(r.from) + r.to }

// topicMark follows an old name in the settings if it is a topic's: its partitions are renamed too.
const topicMark = "/"

func (l *Lesson) renames(s Setting) bool {
	return s.Name == renameSetting && l.param(s.Name) == nil
}

// parseRenames reads pairs that commas or spaces separate.
func parseRenames(value string) ([]renaming, error) {
	var list []renaming
	separates := func(r rune) bool { return r == ',' || unicode.IsSpace(r) }
	for pair := range strings.FieldsFuncSeq(value, separates) {
		from, to, _ := strings.Cut(pair, "=")
		to = strings.TrimPrefix(to, renameKind(from))
		if renameKind(from) == brokerids.Prefix && !isBrokerNumber(to) {
			return nil, fmt.Errorf("rename %.40q: expected a number from 0 to 9999, as in "+
				"broker:1=0", pair)
		}
		if stem, isWord := strings.CutPrefix(from, stems.Prefix); isWord &&
			!(stems.IsStem(stem) && stems.IsStem(to)) {
			return nil, fmt.Errorf("rename %.40q: expected only letters, as in word:cluster=region",
				pair)
		}
		if from == "" || to == "" || len(to) > newNameLength ||
			strings.ContainsFunc(to, func(r rune) bool { return !inName(r) && r != '.' }) {
			return nil, fmt.Errorf("rename %.40q: expected OLD=NEW, with up to %d bytes of "+
				"letters, digits and _ - . # in NEW", pair, newNameLength)
		}
		if slices.ContainsFunc(list, func(r renaming) bool { return r.from == from }) {
			return nil, fmt.Errorf("rename: %.40q is given twice", from)
		}
		list = append(list, renaming{from, to})
		if len(list) > renamesMax {
			return nil, fmt.Errorf("rename: at most %d names", renamesMax)
		}
	}
	return list, nil
}

func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_' || r == '-' || r == '#'
}

// resolveRenames requires that each old name is in the lesson, and that no two names become one. It
// marks the topics, in place. The reader's settings begin at ownFrom; it returns the names that
// those have displaced.
func (l *Lesson) resolveRenames(set []Setting, ownFrom int) (displaced []Setting, err error) {
	for i, s := range set {
		if !l.renames(s) {
			continue
		}
		list, err := parseRenames(s.Value)
		if err != nil {
			return nil, err
		}
		// A later rename sees the names that the earlier ones gave.
		before := slices.Concat(set[:i], slices.DeleteFunc(slices.Clone(set[i:]), l.renames))
		known := l.renamable(l.worldCommands(before), before)
		known.admit(l.renamable(l.laterCommands(before), before), list)
		if i >= ownFrom && len(l.sceneScreens) > 1 {
			for _, r := range known.displacedBy(list) {
				list = append(list, r)
				displaced = append(displaced, Setting{Name: r.from, Value: r.result()})
			}
		}
		if err := known.check(l.ID, list); err != nil {
			return nil, err
		}
		var pairs []string
		for _, r := range list {
			if slices.Contains(known.topics, r.from) {
				r.from += topicMark
			}
			pairs = append(pairs, r.from+"="+r.to)
		}
		set[i].Value = strings.Join(pairs, " ")
	}
	return displaced, nil
}

// worldCommands are the commands that act on the world, before they are filled in.
func (l *Lesson) worldCommands(set []Setting) (commands []string) {
	for i := range l.Blocks {
		b := &l.Blocks[i]
		switch verb, _ := line.Find(b.Verb); {
		case b.Verb != "drill" && verb.Group != line.OnWorld, !b.given(l.assuming(set, true)):
		case b.Verb == "drill": // every workload has the same names
			commands = append(commands, drill.Workload{}.Setup()...)
		default:
			commands = append(commands, b.Text)
		}
	}
	return commands
}

// renamable lists what some of the lesson's commands name.
func (l *Lesson) renamable(commands []string, set []Setting) (known renamable) {
	seen := map[string]bool{"": true, valuePrefix: true}
	add := func(list *[]string, name string) {
		if !seen[name] && !line.IsNode(name) && !strings.ContainsAny(name, "%*@") {
			seen[name], *list = true, append(*list, name)
		}
	}
	brokers := int64(0)
	for _, text := range commands {
		// Playing the lesson reports a command that cannot be read.
		text, _ := l.fillCommand(text, set)
		ln, _ := line.Parse(text)
		c, err := ln.Command()
		if err != nil {
			continue
		}
		switch ln.Verb {
		case "cluster":
			brokers = max(brokers, ln.Number("brokers", 1))
		case "add-broker":
			brokers++
		case "network": // a side may be the number of a cluster
			continue
		}
		topics := strings.Split(c.Topic, ",") // a mirror's command may have several
		known.topics = append(known.topics, topics...)
		for _, name := range slices.Concat(topics, []string{c.Who, c.Group, c.Key}, c.KeyNames) {
			add(&known.names, name)
		}
		add(&known.values, valuePrefix+ln.Value("value"))
		for _, record := range c.Records {
			add(&known.names, record.Key)
			add(&known.values, valuePrefix+record.Value)
		}
	}
	for i, number := range l.shownBrokers(set).List() {
		if int64(i) < brokers {
			add(&known.brokers, brokerids.Prefix+number)
		}
	}
	return known
}

// fillCommand fills in the parameters of a command or a condition, and renames.
func (l *Lesson) fillCommand(text string, set []Setting) (string, error) {
	text, err := l.fill(text, set)
	return l.renameWith(l.withKeysSpelledOut(text, set), set, renameInCommand), err
}

// fillText fills in the parameters of a text, and renames in its code spans and facts.
func (l *Lesson) fillText(lang amount.Lang, text string, set []Setting) (string, error) {
	text, err := l.fillIn(lang, text, set)
	return l.renameText(text, set), err
}

// Rename gives the run's names to a text that playing leaves alone, such as a parameter's title.
func (r *Run) Rename(text string) string { return r.Lesson.renameText(text, r.Set) }

func (l *Lesson) renameText(text string, set []Setting) string {
	text = l.withMentions(text, set)
	text = l.shownBrokers(set).Prose(l.renameWith(text, set, renameInText))
	return l.respelled(set).Respell(text)
}

func (l *Lesson) renameWith(text string, set []Setting,
	rename func(string, []renaming) string) string {
	for _, s := range set {
		if l.renames(s) {
			list, _ := parseRenames(s.Value) // resolveRenames reports a mistake
			text = rename(text, list)
		}
	}
	return text
}

func renameInText(text string, list []renaming) string {
	var out strings.Builder
	text = renameValuesInText(text, list)
	for {
		start := strings.IndexAny(text, "`{")
		if start < 0 {
			return out.String() + text
		}
		out.WriteString(text[:start+1])
		closer := "`"
		if text[start] == '{' {
			closer = "}"
		}
		span, rest, closed := strings.Cut(text[start+1:], closer)
		if !closed {
			return out.String() + span
		}
		out.WriteString(renameInCommand(span, list) + closer)
		text = rest
	}
}

// namesOfTheStory are the arguments whose values name stops, parts, reasons and parameters.
var namesOfTheStory = []string{"at", "was", "outcome", "show", "hide", "why", "if", "cure", "task",
	"slider", "tone", "screen", "large", "play", "control", "as", "icon", "card", "account",
	"worlds", "cause", "harm", "kind", "stop", "for", "test", "steps", "steps-show", "after",
	whatIfVerb}

// renameInCommand renames in a command's arguments, or anywhere in what is not a command.
func renameInCommand(text string, list []renaming) string {
	text = renameValuesInCommand(text, list)
	name, _, hasArguments := strings.Cut(text, " ")
	if _, isVerb := line.Find(name); !isVerb || !hasArguments {
		return renameWords(text, list)
	} else if name == "expect" { // its arguments are named after facts
		return name + renameWords(text[len(name):], list)
	}
	words, depth, kept := strings.Split(text, " "), 0, false
	for i, word := range words[1:] {
		if (name == "outcome" || name == "scene" || name == whatIfVerb) && i == 0 { // its own name
			continue
		}
		value := word
		if depth == 0 {
			key, rest, named := strings.Cut(word, "=")
			kept = named && slices.Contains(namesOfTheStory, key)
			if named {
				value = rest
			}
		}
		if !kept {
			words[i+1] = strings.TrimSuffix(word, value) + renameWords(value, list)
		}
		depth += strings.Count(word, "(") - strings.Count(word, ")")
	}
	return strings.Join(words, " ")
}

// renameWords replaces whole names, and the topic in a partition's name, all at once. What follows
// a dot is a property, as in orders-0.leader.
func renameWords(text string, list []renaming) string {
	var out strings.Builder
	for text != "" {
		if len(text) > 2 && text[0] >= 'A' && text[0] <= 'Z' && text[1] == '.' {
			out.WriteString(text[:2]) // MirrorMaker 2 puts the cluster before a topic's name
			text = text[2:]
		}
		i := slices.IndexFunc(list, func(r renaming) bool {
			return renameKind(r.from) == "" && startsWithName(text, r.from)
		})
		if i >= 0 {
			out.WriteString(list[i].to)
			text = text[len(strings.TrimSuffix(list[i].from, topicMark)):]
		}
		end := endOfWord(text)
		if end < 0 {
			return out.String() + text
		}
		out.WriteString(text[:end+1])
		text = text[end+1:]
	}
	return out.String()
}

// endOfWord is the index of the last byte before the next name, or -1. A fact about a key, such as
// b1.value.alice, ends in a name.
func endOfWord(text string) int {
	end := strings.IndexFunc(text, func(r rune) bool { return !inName(r) && r != '.' })
	for _, fact := range []string{".value.", ".copies."} {
		if at := strings.Index(text, fact); at >= 0 && (end < 0 || at < end) {
			return at + len(fact) - 1
		}
	}
	return end
}

func startsWithName(text, name string) bool {
	name, isTopic := strings.CutSuffix(name, topicMark)
	rest, ok := strings.CutPrefix(text, name)
	if number, isPartition := strings.CutPrefix(rest, "-"); isPartition && isTopic {
		rest = strings.TrimLeft(number, "0123456789")
		if rest == number {
			return false
		}
	}
	return ok && strings.IndexFunc(rest, inName) != 0
}
