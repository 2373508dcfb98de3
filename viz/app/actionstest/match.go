package actionstest

import (
	"slices"
	"strconv"
	"strings"

	"highwater/sim/line"
)

// Does reports whether an entry's command has the verb and all the arguments of a wanted one, and
// how many others it has.
func Does(entry, wanted line.Line) (others int, ok bool) {
	has, needs := essentials(entry), essentials(wanted)
	lacks := func(item string) bool { return !slices.Contains(has, item) }
	return len(has) - len(needs), has[0] == needs[0] && !slices.ContainsFunc(needs, lacks)
}

// OneClick is what a single entry can do of a command that writes many records: a hundred of them,
// or one. It also returns how many clicks the command takes.
func OneClick(command line.Line) (once line.Line, clicks int) {
	const many = 100
	count, _ := strconv.Atoi(command.Value("count"))
	at := slices.IndexFunc(command.Args, func(a line.Arg) bool { return a.Key == "count" })
	if count < 1 {
		return command, 1
	}
	command.Args = slices.Clone(command.Args)
	if count%many == 0 {
		command.Args[at].Vals = []string{strconv.Itoa(many)}
		return command, count / many
	}
	command.Args = slices.Delete(command.Args, at, at+1)
	return command, count
}

// essentials are the verb and arguments of a command, without the differences that a learner does
// not choose: send or produce, the values and sizes of records, and generated keys.
func essentials(l line.Line) []string {
	out := []string{l.Verb}
	writes := l.Verb == "send" || l.Verb == "produce"
	if writes {
		out[0] = "produce"
	}
	_, tombstone := l.Get("tombstone")
	for _, a := range l.Args {
		switch text := a.Text(); {
		case writes && slices.Contains([]string{"value", "size", "tombstone"}, a.Key),
			writes && a.Key == "key" && strings.ContainsAny(text, "#%"),
			a.Key == "partition" && text == "0" && !writes, a.Key == "on" && text == "1":
		case writes && (a.Key == "key" || a.Key == "records"):
			for _, record := range a.Vals {
				key, _, hasValue := strings.Cut(record, "=")
				deletes := tombstone || a.Key == "records" && !hasValue
				out = append(out, "key "+key+" "+strconv.FormatBool(deletes))
			}
		case a.Word():
			out = append(out, a.Key)
		default:
			out = append(out, a.Key+"="+strings.Join(a.Vals, ","))
		}
	}
	return out
}
