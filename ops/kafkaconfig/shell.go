package kafkaconfig

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var (
	shellToken = regexp.MustCompile(
		`(?:"[^"\n]*"|'[^'\n]*'|` + expansionPattern + `|[^\s;&|])+|[;&|\n]`)
	// continuation ends a line that goes on in a POSIX shell, cmd.exe or PowerShell.
	continuation = regexp.MustCompile("(?m)(\\\\| [`^])[ \t]*$")
	redirection  = regexp.MustCompile(`^\d?>+`)
	unquote      = strings.NewReplacer(`"`, "", `'`, "", `\`, "")
	// unquotePath keeps the backslashes that part the folders of a Windows path.
	unquotePath  = strings.NewReplacer(`\"`, "", `\'`, "", `"`, "", `'`, "")
	assignment   = regexp.MustCompile(`^(?:--env=|-e)?["']?(KAFKA_\w+)=(.*)`)
	containerRun = regexp.MustCompile(`\b(?:docker|podman|nerdctl)(?: container)? (?:run|create)\s`)
)

// commandContinues reports whether a command goes on after a line.
func commandContinues(line string) bool {
	line = strings.TrimRight(line, " \t")
	return continuation.MatchString(line[max(len(line)-2, 0):])
}

// argument is an option without its dashes, or a positional argument if name is empty.
type argument struct {
	name, value string
	// path is the value as the name of a file.
	path string
	line int
}

type arguments []argument

// parseArguments reads up to the end of a command. The switches are the options without a value.
// With short set, -cVALUE is the option c.
func parseArguments(text string, line int, switches string, short bool) (args arguments) {
	wantsValue := false
	for _, token := range shellToken.FindAllString(continuation.ReplaceAllString(text, ""), -1) {
		switch word := unquote.Replace(token); {
		case token == "\n":
			line++
		case strings.Contains("#;&|", token[:1]):
			return args
		case redirection.MatchString(token):
			args = append(args, argument{name: ">"})
			wantsValue = strings.HasSuffix(token, ">")
		case wantsValue && !strings.HasPrefix(word, "--"):
			last := &args[len(args)-1]
			last.value, last.path, wantsValue = word, unquotePath.Replace(token), false
		case len(word) > 1 && word[0] == '-':
			name, value, hasValue := strings.Cut(strings.TrimLeft(word, "-"), "=")
			if short && word[1] != '-' && len(word) > 2 {
				name, value, hasValue = word[1:2], strings.TrimPrefix(word[2:], "="), true
			}
			_, path, _ := strings.Cut(unquotePath.Replace(token), "=")
			args = append(args,
				argument{name: name, value: value, path: cmp.Or(path, value), line: line})
			wantsValue = !hasValue && !slices.Contains(strings.Fields(switches), name)
		case word != "":
			args = append(args, argument{value: word, line: line})
		}
	}
	return args
}

// values returns the values of an option, or the positional arguments for "".
func (args arguments) values(name string) (values []string) {
	for _, a := range args {
		if a.name == name {
			values = append(values, a.value)
		}
	}
	return values
}

// has reports whether one of the space-separated options is given.
func (args arguments) has(names string) bool {
	return slices.ContainsFunc(args, func(a argument) bool { return a.is(names) })
}

func (a argument) is(names string) bool { return slices.Contains(strings.Fields(names), a.name) }

// variables reads the variables in a line of a shell command, such as docker run. It leaves a lone
// assignment to the caller, because in an env file the value can contain unquoted spaces.
func (r *lineReader) variables(line string) bool {
	if !strings.Contains(line, "KAFKA_") {
		return false
	}
	var found [][]string
	shell := false
	for _, word := range shellToken.FindAllString(line, -1) {
		if word[0] == '#' {
			break
		}
		if m := assignment.FindStringSubmatch(word); m != nil {
			found = append(found, m)
		}
		shell = shell || len(found) > 1 || strings.HasPrefix(word, "-e") ||
			strings.HasPrefix(word, "--env")
	}
	if !shell {
		return false
	}
	for _, m := range found {
		r.add(r.outer, r.line, m[1], continuation.ReplaceAllString(m[2], ""))
	}
	return len(found) > 0
}

// containerArguments records what a broker's docker run takes from elsewhere.
func (r *lineReader) containerArguments(command string) {
	if !strings.Contains(command, "KAFKA_") {
		return
	}
	start := containerRun.FindStringIndex(command)
	if start == nil {
		return
	}
	const switches = "d i t it itd dit dt ti P detach interactive tty rm init privileged"
	for _, a := range parseArguments(command[start[1]:], r.line, switches, false) {
		switch hidden := hiddenName(a.value); {
		case a.name == "env-file":
			r.ignore(a.line, "--env-file")
		case a.name == "" && toolStart.MatchString(a.value+" "):
			return
		case hidden != "" && (a.name == "" || a.is("e env")):
			r.hide(r.outer, a.line, hidden)
		case a.is("e env") && bareVariable.MatchString(a.value):
			r.add(r.outer, a.line, a.value, "$"+a.value)
		}
	}
}
