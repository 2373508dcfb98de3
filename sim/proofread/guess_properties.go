package proofread

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"highwater/sim/settings"
	"highwater/text/literal"
	"highwater/text/sorting"
)

var property = regexp.MustCompile(`^([\w.>-]+) *[=:] *(.*)$`)

// AsArgument writes a line of a properties file as a command's argument, and returns "" for any
// other line. isKafkas says that a client, a topic or a broker has that setting.
func AsArgument(text string) (argument string, isKafkas bool) {
	found := property.FindStringSubmatch(text)
	if found == nil {
		return "", false
	}
	name, value := found[1], literal.Unquote(found[2])
	if strings.ContainsAny(value, " ,") {
		value = "(" + strings.NewReplacer("(", "", ")", "").Replace(value) + ")"
	}
	return name + "=" + value, isKafkasSetting(name)
}

// holder is the command that takes the settings of one owner.
type holder struct {
	owner settings.Owner
	// fresh stands in for the command where the history has none.
	fresh string
}

// holders are in the order in which they win a tie, as for compression.type.
var holders = []holder{
	{owner: settings.Producer, fresh: "producer app"},
	{owner: settings.Consumer, fresh: "consumer reader"},
	{owner: settings.Topic, fresh: "topic orders"},
	{owner: settings.Broker, fresh: "cluster"},
}

func (h holder) has(argument string) bool {
	name, _, _ := strings.Cut(argument, "=")
	return h.owner.Has(name)
}

func isKafkasSetting(argument string) bool {
	return slices.ContainsFunc(holders, func(h holder) bool { return h.has(argument) })
}

// isProperties tells pasted properties, which have become the arguments of no command.
func isProperties(command words) bool {
	return strings.Contains(command[0], "=") && slices.ContainsFunc(command, isKafkasSetting)
}

var pastedProperties = Text{
	EN: "These are properties. A history takes them on the line of their client, topic or cluster.",
	RU: "Это настройки из файла properties. В истории их пишут в строке клиента, топика или " +
		"кластера."}

// guessProperties moves pasted properties to the nearest line of the owner that has most of them,
// and the rest to lines that other owners have. It leaves out those that cannot change a result.
func (g *guesser) guessProperties() {
	rest, byCount := g.words, slices.Clone(holders)
	count := func(h holder) int {
		return len(rest) - len(slices.DeleteFunc(slices.Clone(rest), h.has))
	}
	sorting.Stable(byCount, func(a, b holder) int { return count(b) - count(a) })
	var changes []Change
	var fresh, moved []string
	for i, h := range byCount {
		command := split(h.fresh)
		at := g.nearest(command[0])
		if at >= 0 {
			command = split(g.Commands[at])
		} else if i > 0 {
			continue // a producer's file often has a consumer's setting too
		} else if h.owner == settings.Consumer {
			command = command.plus(append(g.named("topic"), "orders")[0])
		}
		before := len(moved)
		rest = slices.DeleteFunc(slices.Clone(rest), func(argument string) bool {
			name, value, _ := strings.Cut(argument, "=")
			if h.has(name) && !settings.IsHarmless(name) {
				moved = append(moved, name)
				command = command.set(strings.Replace(name, "group.id", "group", 1), value)
			}
			return h.has(name)
		})
		switch {
		case len(moved) == before:
		case at >= 0:
			changes = append(changes, change(at, command))
		default:
			fresh = append(fresh, command.String())
		}
	}
	if len(fresh) == 0 {
		first, _, _ := strings.Cut(g.words[0], "=")
		fresh = []string{"# " + cmp.Or(strings.Join(moved, ", "), first+" …")}
	}
	changes = append(changes, Change{At: g.At, Commands: fresh})
	sorting.Stable(changes, func(a, b Change) int { return a.At - b.At })
	g.propose(changes...).Text = leftOut(len(g.words) - len(moved))
}

func leftOut(n int) Text {
	if n == 0 {
		return Text{}
	}
	return say(
		"The suggestion leaves out %d of them, such as addresses, security and unknown names.",
		"Часть из них пропущена, например адреса, безопасность и незнакомые имена: всего %d.", n)
}

// nearest is the index of the last command with a verb before the mistake, or else of the first one
// after it, or -1.
func (g *guesser) nearest(verb string) int {
	if earlier := g.earlier(verb); len(earlier) > 0 {
		return earlier[len(earlier)-1]
	}
	return slices.IndexFunc(g.Commands, func(c string) bool { return split(c)[0] == verb })
}
