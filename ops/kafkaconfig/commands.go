package kafkaconfig

import (
	"regexp"
	"slices"
	"strings"
)

// toolStart matches a command up to its arguments. One of its groups is a key of tools.
var toolStart = regexp.MustCompile(
	`\b(?:kafka-(topics|configs|server-start)(?:\.sh|\.bat)?["']?|` +
		`rpk(?: +-\S+(?: +[^\s-]\S*)?){0,6} +topic (create|alter-config)|` +
		`(?:confluent|ccloud) kafka (topic) (?:create|update))[ \t]`)

// tool describes a command that changes settings. Options are listed with spaces between them.
type tool struct {
	// switches take no value, and with one of readOnly the command changes nothing.
	switches, readOnly string
	// set takes KEY=VALUE, setList a comma-separated list of them, and include a file of them.
	set, setList, include string
	// remove takes a list of keys. relative changes a value that the command does not state.
	remove, relative string
	// creates is set if the command states all settings of a new topic.
	creates bool
	// positionalTopics is set if topics are named without an option.
	positionalTopics bool
}

const (
	kafkaSwitches = "create alter describe list delete all force if-exists if-not-exists " +
		"entity-default broker-defaults client-defaults user-defaults ip-defaults"
	rpkSwitches = "dry v verbose no-confirm if-not-exists ignore-profile tls-enabled "
)

var tools = map[string]tool{
	"topics": {switches: kafkaSwitches, readOnly: "describe list delete help version",
		set: "config", remove: "delete-config"},
	"configs": {switches: kafkaSwitches, readOnly: "describe help version", setList: "add-config",
		include: "add-config-file", remove: "delete-config"},
	"server-start": {switches: "daemon", set: "override"},
	"create": {switches: rpkSwitches + "d compact", readOnly: "d dry", set: "c topic-config",
		creates: true, positionalTopics: true},
	"alter-config": {switches: rpkSwitches + "r regex", readOnly: "dry", set: "s set",
		remove: "d delete", relative: "append subtract", positionalTopics: true},
	"topic": {switches: "dry-run if-not-exists v verbose no-authentication prompt",
		readOnly: "dry-run", setList: "config", include: "config-file", positionalTopics: true},
}

// commands reads the commands of tools in a line and its continuation lines, and reports whether
// there were any.
func (r *lineReader) commands(text string) bool {
	if !strings.Contains(text, "kafka") && !strings.Contains(text, "rpk") {
		return false
	}
	starts := toolStart.FindAllStringSubmatchIndex(text, -1)
	line, done := r.line, 0
	for i, at := range starts {
		if strings.Contains(text[done:at[0]], " #") {
			return i > 0
		}
		line, done = line+strings.Count(text[done:at[0]], "\n"), at[0]
		end := len(text)
		if i+1 < len(starts) {
			end = starts[i+1][0]
		}
		name := string(toolStart.ExpandString(nil, "$1$2$3", text, at))
		t := tools[name]
		args := parseArguments(text[at[1]:end], line, t.switches, t.positionalTopics)
		t.creates = t.creates || args.has("create") ||
			strings.HasSuffix(text[:at[1]-1], "topic create")
		if name == "server-start" {
			r.startBroker(t, args)
		} else if args.has(t.readOnly) || !r.change(t, args) {
			r.skipLine(line)
		}
	}
	return len(starts) > 0
}

// startBroker reads --override. The first positional argument is the broker's file.
func (r *lineReader) startBroker(t tool, args arguments) {
	if i := slices.IndexFunc(args, func(a argument) bool { return a.name == "" }); i >= 0 {
		args = slices.Delete(args, i, i+1)
	}
	if !r.arguments(t, args, scope{level: levelRunningBroker}) {
		r.skip()
	}
}

// change reads a command for each of its targets, and reports whether it says anything about them.
func (r *lineReader) change(t tool, args arguments) (read bool) {
	scopes := targets(t, args)
	if t.positionalTopics {
		args = slices.DeleteFunc(args, func(a argument) bool {
			return a.name == "" && (len(scopes) == 1 || !expansion.MatchString(a.value))
		})
	}
	r.commandArguments += len(scopes) * len(args)
	if r.commandArguments > maxArguments {
		return false
	}
	for _, s := range scopes {
		if t.creates && s.topic != "" && !isTopicExpression(s.topic) {
			r.topics[s.topic], read = true, true
		}
		read = r.arguments(t, args, s) || read
	}
	r.isScript = r.isScript || read
	return read
}

// targets returns the topics or brokers of a command.
func targets(t tool, args arguments) (scopes []scope) {
	topics, brokers := args.values("topic"), args.values("broker")
	kind := strings.Join(args.values("entity-type"), " ")
	switch {
	case t.positionalTopics:
		topics = args.values("")
	case args.has("broker-defaults"), kind == "brokers" && args.has("entity-default"):
		return []scope{{level: levelClusterDefault}}
	case kind == "brokers":
		brokers = args.values("entity-name")
	case kind == "topics":
		topics = args.values("entity-name")
	case expansion.MatchString(kind):
		topics = []string{kind}
	case kind != "", args.has("user client ip group client-metrics broker-logger"):
		return nil
	}
	if len(topics)+len(brokers) == 0 { // a variable may hold the option that names the topic
		topics = slices.DeleteFunc(args.values(""),
			func(word string) bool { return !expansion.MatchString(word) })
	}
	for _, topic := range topics {
		if topic != "" {
			scopes = append(scopes, scope{topic: topic})
		}
	}
	for _, id := range brokers {
		scopes = append(scopes, scope{owner: "broker " + id, level: levelDynamicBroker})
	}
	return scopes
}

// arguments records the settings of a command for one target, and reports whether it has any.
func (r *lineReader) arguments(t tool, args arguments, s scope) bool {
	before := len(r.entries)
	s.altered = true
	if t.creates && args.has("compact") {
		r.add(s, r.line, keyPolicy, "compact")
	}
	for _, a := range args {
		r.count(s.topic, a.name, a.value)
		isFile := a.is(t.include) || a.is(t.setList) && t.positionalTopics &&
			!strings.Contains(a.value, "=")
		switch hidden := expansion.FindString(a.value); {
		case hidden != "" && (a.name == "" || isFile || a.is(t.remove)):
			r.hide(s, a.line, hidden)
		case expansion.MatchString(a.name):
			r.hide(s, a.line, expansion.FindString(a.name))
		case isFile:
			r.put(entry{scope: s, line: a.line, action: actionInclude, value: a.path})
		case a.is(t.set):
			r.pair(s, a.line, a.value)
		case a.is(t.setList):
			r.list(s, a.line, a.value)
			if hidden != "" { // the value of any item may hold a comma and more items
				r.hide(s, a.line, hidden)
			}
		case a.is(t.remove):
			for key := range strings.SplitSeq(a.value, ",") {
				r.put(entry{scope: s, line: a.line, action: actionDelete,
					key: strings.TrimSpace(key)})
			}
		case a.is(t.relative):
			r.hide(s, a.line, "--"+a.name)
		case mentionsSetting(a.value) || mentionsSetting(a.name):
			r.skipLine(a.line)
		}
	}
	return len(r.entries) > before
}

// onlyForItsTopics reports whether it is a mistake to use the file for a topic that it does not
// name. A script or Compose file that configures a broker also applies to topics created later.
func (f *File) onlyForItsTopics() bool {
	return len(f.topics) > 0 && !(f.isScript && slices.ContainsFunc(f.entries,
		func(e entry) bool { return e.topic == "" && e.level != levelUnknown }))
}
