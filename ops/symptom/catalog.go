package symptom

import (
	_ "embed" // for the causes
	"fmt"
	"strings"
	"sync"
)

//go:embed causes.txt
var causesFile string

// declared is what causes.txt says of a cause.
type declared struct {
	// like is the cause's own key, unless it shares its title and its check with others.
	like     string
	command  string
	scenes   []string
	messages []string
}

var causes = sync.OnceValue(func() map[string]*declared { return builtIn(readCauses(causesFile)) })

// builtIn is for what is read from the files that ship with the program, and that its tests read.
func builtIn[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readCauses(file string) (map[string]*declared, error) {
	all, commands := map[string]*declared{}, map[string]string{}
	cause := &declared{}
	for i, line := range strings.Split(file, "\n") {
		word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch {
		case word == "" || word == "#":
		case word == "command":
			name, command, _ := strings.Cut(rest, ": ")
			commands[name] = command
		case word == "cause" && all[rest] == nil:
			cause = &declared{like: rest}
			all[rest] = cause
		case word == "like:":
			cause.like = rest
		case word == "check:" && commands[rest] != "":
			cause.command = commands[rest]
		case word == "scenes:":
			names, _, _ := strings.Cut(rest, " | ")
			cause.scenes = strings.Fields(names)
		case word == "messages:":
			cause.messages = strings.Fields(rest)
		default:
			return nil, fmt.Errorf("causes.txt:%d: unknown or repeated: %s %s", i+1, word, rest)
		}
	}
	return all, nil
}
