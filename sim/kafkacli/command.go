package kafkacli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/line"
)

// tool is one of Kafka's scripts.
type tool struct {
	name    string
	actions []action
}

// action is one form of a tool. Its usage is also its grammar: the first option selects the action,
// "--name=VALUE" takes a value, "--name[=VALUE]" may, "..." allows repeats, and brackets mark what
// can be left out.
type action struct {
	usage string
	plan  func(*request) error
}

// connection are the options of every action.
const connection = "[--bootstrap-server=ADDRESS] [--command-config=FILE]"

// unexpanded are the options whose values may hold shell variables: nothing is opened by them.
var unexpanded = []string{"--bootstrap-server", "--command-config", "--admin.config",
	"--mirror-config"}

var tools = []tool{topicsTool, groupsTool, configsTool, electionTool, mirrorsTool}

func findTool(name string) *tool {
	for i := range tools {
		if tools[i].name == name {
			return &tools[i]
		}
	}
	return nil
}

// replacements say what to use instead of a tool or an option that the simulator lacks.
var replacements = map[string]string{
	"kafka-console-producer":    "produce CLIENT TOPIC records=(KEY=VALUE)",
	"kafka-console-consumer":    "consume CLIENT TOPIC",
	"kafka-producer-perf-test":  "traffic CLIENT TOPIC",
	"kafka-get-offsets":         "offsets TOPIC",
	"kafka-delete-records":      "delete-records TOPIC before=N",
	"kafka-reassign-partitions": "reassign TOPIC replicas=(b1, b2)",
	"kafka-acls":                "acl CLIENT deny TOPIC",
	"--zookeeper":               "--bootstrap-server",
	"--to-datetime":             "--to-offset",
	"--by-duration":             "--shift-by",
}

// isKnownTool reports whether a tool is supported or has a replacement.
func isKnownTool(name string) bool {
	return findTool(name) != nil || strings.HasPrefix(name, "kafka-") && replacements[name] != ""
}

// unsupportedOption names an option that is not one of the valid ones.
func unsupportedOption(name string, valid []string) error {
	return &line.Error{Key: line.ErrOption, Got: name, Want: strings.Join(valid, ", "),
		Hint: cmp.Or(replacements[name], line.Nearest(name, valid))}
}

// Tools returns the names of the tools.
func Tools() (names []string) {
	for _, t := range tools {
		names = append(names, t.name)
	}
	return names
}

// Usage returns a line for each form of a tool, or nil if there is no such tool.
func Usage(name string) (lines []string) {
	if t := findTool(name); t != nil {
		for _, a := range t.actions {
			lines = append(lines, name+" "+a.usage)
		}
	}
	return lines
}

// option is one word of a usage.
type option struct {
	name                                    string
	required, repeats, takesValue, mayValue bool
}

func (a *action) options() (list []option) {
	for word := range strings.FieldsSeq(a.usage + " " + connection) {
		name, _, _ := strings.Cut(word, "=")
		list = append(list, option{name: strings.Trim(name, "[]."), required: word[0] != '[',
			repeats: strings.HasSuffix(word, "..."), mayValue: strings.Contains(word, "[="),
			takesValue: strings.Contains(word, "=")})
	}
	return list
}

// selected returns the first action whose option is among the words, or nil.
func (t *tool) selected(words []string) *action {
	for i := range t.actions {
		name := t.actions[i].options()[0].name
		if slices.ContainsFunc(words, func(w string) bool { return optionName(w) == name }) {
			return &t.actions[i]
		}
	}
	return nil
}

// actionNames are the options that select an action.
func (t *tool) actionNames() (names []string) {
	for _, a := range t.actions {
		names = append(names, a.options()[0].name)
	}
	return names
}

func (a *action) optionNames() (names []string) {
	for _, o := range a.options() {
		names = append(names, o.name)
	}
	return names
}

// Options returns the options that may follow the start of a command, or nil if it is no tool's.
func Options(typed string) []string {
	name, words, _ := invocation(typed)
	t := findTool(name)
	if t == nil {
		return nil
	}
	if a := t.selected(words); a != nil {
		return a.optionNames()[1:]
	}
	return append(t.actionNames(), "--bootstrap-server")
}

// optionName returns "--name" for an option, however its dashes were typeset, and otherwise "".
func optionName(word string) string {
	name, _, _ := strings.Cut(word, "=")
	bare := strings.TrimLeft(name, "-–—")
	if bare == name || bare == "" || bare[0] >= '0' && bare[0] <= '9' {
		return ""
	}
	return "--" + bare
}

// Command is a command line of a tool with valid options.
type Command struct {
	tool   *tool
	action *action // nil if the command asks for help
	values map[string][]string
}

// Is reports whether a text starts one of Kafka's tools, supported or not.
func Is(text string) bool {
	name, _, _ := invocation(text)
	return name != ""
}

// Parse reads a command line for which Is holds.
func Parse(text string) (*Command, error) {
	if len(text) > line.BytesMax {
		return nil, &line.Error{Key: line.ErrTooLong, Got: strconv.Itoa(len(text)),
			Form: line.FormMost, High: line.BytesMax}
	}
	name, words, err := invocation(text)
	c := &Command{tool: findTool(name), values: map[string][]string{}}
	switch {
	case c.tool == nil:
		return nil, &line.Error{Key: line.ErrUnknownVerb, Got: name,
			Want: strings.Join(Tools(), ", "), Hint: replacements[name]}
	case err != nil:
		return nil, err
	case len(words) == 0 || slices.Contains(words, "--help"):
		return c, nil
	}
	c.action = c.tool.selected(words)
	if c.action == nil {
		return nil, c.tool.noAction(words)
	}
	for len(words) > 0 {
		words, err = c.readOption(words)
		if err != nil {
			return nil, err
		}
	}
	for _, o := range c.action.options() {
		if o.required && !c.has(o.name) {
			return nil, c.missing(o.name)
		}
	}
	return c, nil
}

// noAction names an option that no action has, or else asks for an action.
func (t *tool) noAction(words []string) error {
	names := t.actionNames()
	for _, word := range words {
		name := optionName(word)
		has := func(a action) bool { return slices.Contains(a.optionNames(), name) }
		if name != "" && !slices.ContainsFunc(t.actions, has) {
			return unsupportedOption(name, names)
		}
	}
	return &line.Error{Key: line.ErrMissing, Got: strings.Join(names, " | ")}
}

// readOption takes the first option with its value, and returns the remaining words.
func (c *Command) readOption(words []string) (rest []string, err error) {
	name, names := optionName(words[0]), c.action.optionNames()
	i := slices.Index(names, name)
	switch {
	case name == "":
		return nil, &line.Error{Key: line.ErrExtra, Got: words[0]}
	case i < 0 && slices.Contains(c.tool.actionNames(), name):
		return nil, &line.Error{Key: line.ErrTogether, Got: name, Form: line.FormWithout,
			Want: names[0]}
	case i < 0:
		return nil, unsupportedOption(name, names[1:])
	}
	o := c.action.options()[i]
	_, value, given := strings.Cut(words[0], "=")
	rest = words[1:]
	if o.takesValue && !given && len(rest) > 0 && optionName(rest[0]) == "" {
		value, rest = rest[0], rest[1:]
	}
	switch {
	case given && !o.takesValue:
		return nil, &line.Error{Key: line.ErrExtra, Got: words[0]}
	case value == "" && o.takesValue && !o.mayValue:
		return nil, &line.Error{Key: line.ErrNoValue, Got: name}
	case c.has(name) && !o.repeats:
		return nil, &line.Error{Key: line.ErrTwice, Got: name}
	case isExpansion(value) && !slices.Contains(unexpanded, name):
		return nil, &line.Error{Key: line.ErrShell, Got: value}
	}
	c.values[name] = append(c.values[name], value)
	return rest, nil
}

// Help returns the tool's name if the command asks for its usage, and otherwise "".
func (c *Command) Help() string {
	if c.action == nil {
		return c.tool.name
	}
	return ""
}

func (c *Command) has(name string) bool { return len(c.values[name]) > 0 }

func (c *Command) value(name string) string {
	if !c.has(name) {
		return ""
	}
	return c.values[name][0]
}

func (c *Command) missing(name string) error {
	return &line.Error{Key: line.ErrMissing, Got: name, Want: c.tool.name + " " + c.action.usage}
}

// atMostOne returns the one of some options that was given, or "".
func (c *Command) atMostOne(names ...string) (found string, err error) {
	for _, name := range names {
		if c.has(name) && found != "" {
			return "", &line.Error{Key: line.ErrTogether, Got: name, Form: line.FormWithout,
				Want: found}
		} else if c.has(name) {
			found = name
		}
	}
	return found, nil
}

func (c *Command) exactlyOne(names ...string) (string, error) {
	found, err := c.atMostOne(names...)
	if found == "" && err == nil {
		err = c.missing(strings.Join(names, " | "))
	}
	return found, err
}

func number(text string, low, high int64) (int64, error) {
	n, err := strconv.ParseInt(text, 10, 64)
	if err == nil && low <= n && n <= high {
		return n, nil
	}
	e := &line.Error{Key: line.ErrRange, Got: text, Form: line.FormNumber, Low: low, High: high}
	if err != nil {
		e.Key = line.ErrNumber
	}
	return 0, e
}
