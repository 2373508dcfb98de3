package kafkaconfig

import (
	"regexp"
	"strings"
)

var (
	topicsHeader  = regexp.MustCompile(`^Topic:\s*(\S+)\s.*?Configs: *([^\t]*)`)
	partitionRow  = regexp.MustCompile(`^Topic:\s*\S+\s.*Partition:`)
	configsHeader = regexp.MustCompile(`^(Dynamic c|All c|Default c|C)onfigs? for ` +
		`(topic|broker)s?[ :]'?(.*?)'? are\b:?(.*)`)
	configsRow = regexp.MustCompile(`^([\w.-]+)=(.*?)\s+sensitive=\w+(?:\s+synonyms=\{(\w*))?`)
	logHeader  = regexp.MustCompile(`\b(\w+Config) values:$`)
	rpkName    = regexp.MustCompile(`^NAME\s+(\S+)$`)
	rpkRow     = regexp.MustCompile(`^([\w.-]+)\s+(.*?)\s*\b([A-Z_]+_CONFIG)$`)
	rpkLayout  = regexp.MustCompile(
		`^(SUMMARY|CONFIGS|=+|(PARTITIONS|REPLICAS|INTERNAL)(\s+\w+)?|KEY\s+VALUE\s+SOURCE)$`)
	variable = regexp.MustCompile(
		`^(?:(?:export|declare -x|set|ENV|-e|--env|-)\s+|\$env:)?["']?(KAFKA_\w+)\s*[=:]` +
			`(.*?)(?:\s#.*|\\)?$`)
	// bareVariable takes its value from the environment of Docker or Compose.
	bareVariable = regexp.MustCompile(`^KAFKA_\w+$`)
	versionLine  = regexp.MustCompile(`Kafka version ?: (\d\S*)`)
	settingName  = regexp.MustCompile(`^["']?[A-Za-z][\w-]*([._][\w-]+)+["']?$`)
)

// lineReader reads properties and the output of tools, which may be concatenated.
type lineReader struct {
	*File
	line int
	// section is the scope that the last header opened, and outer the scope outside sections.
	section, outer scope
}

func (f *File) readLines(text string, linesBefore int, outer scope) {
	r := lineReader{File: f, section: outer, outer: outer}
	lines := strings.Split(text, "\n")
	commandEnd := 0
	for i := 0; i < len(lines); i++ {
		r.line = linesBefore + i + 1
		line := strings.TrimSpace(lines[i])
		if line == "" || line[0] == '#' || line[0] == '!' {
			continue
		}
		if i >= commandEnd {
			commandEnd = i + 1
			for commandEnd < len(lines) && commandContinues(lines[commandEnd-1]) {
				commandEnd++
			}
			command := strings.Join(lines[i:commandEnd], "\n")
			r.containerArguments(command)
			if r.commands(command) {
				for n := i; n < commandEnd; n++ { // a chained docker run may configure the broker
					r.line = linesBefore + n + 1
					r.variables(lines[n])
				}
				i = commandEnd - 1
				continue
			}
			if hidden := hiddenName(line); hidden != "" && !variable.MatchString(line) {
				r.hide(r.section, r.line, hidden)
				continue
			}
		}
		if r.header(line) || r.row(line) {
			continue
		}
		first := i
		for i+1 < len(lines) && continues(lines[i]) && !strings.Contains(lines[i+1], "KAFKA_") {
			i++
		}
		r.property(strings.Join(lines[first:i+1], "\n"))
	}
}

func continues(line string) bool { return (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1 }

// header reads a line that names a topic or broker.
func (r *lineReader) header(line string) bool {
	list := ""
	if m := topicsHeader.FindStringSubmatch(line); m != nil {
		r.section, list = scope{topic: m[1]}, m[2]
	} else if m := configsHeader.FindStringSubmatch(line); m != nil {
		r.section, list = configsScope(m[1], m[2], m[3]), m[4]
	} else if m := rpkName.FindStringSubmatch(line); m != nil {
		r.section = scope{topic: m[1]}
	} else if m := logHeader.FindStringSubmatch(line); m != nil {
		r.section = scope{level: levelRunningBroker}
		if m[1] != "KafkaConfig" && m[1] != "RemoteLogManagerConfig" {
			r.section.owner = otherComponent
		}
		r.isBrokerLog = r.isBrokerLog || m[1] == "KafkaConfig"
	} else {
		return false
	}
	r.section.generated = true
	if r.section.topic != "" {
		r.topics[r.section.topic] = true
	}
	r.describedCounts(line)
	r.list(r.section, r.line, list)
	return true
}

// otherComponent owns the configs that a broker logs for its embedded clients.
const otherComponent = "(client)"

func configsScope(prefix, entity, name string) scope {
	switch {
	case entity == "topic":
		return scope{topic: name}
	case prefix == "Default c" || name == "<default>":
		return scope{level: levelClusterDefault}
	case prefix == "All c":
		return scope{owner: "broker " + name, level: levelRunningBroker}
	}
	return scope{owner: "broker " + name, level: levelDynamicBroker}
}

// list reads KEY=VALUE,KEY=VALUE, where a value can contain commas, and in brackets also "=".
func (r *lineReader) list(s scope, line int, text string) {
	items := strings.Split(strings.TrimSpace(text), ",")
	for len(items) > 0 {
		n, open := 1, strings.Contains(items[0], "[")
		for ; n < len(items); n++ {
			open = open && !strings.Contains(items[n-1], "]")
			if !open && (strings.Contains(items[n], "=") || hiddenName(items[n]) != "") {
				break
			}
		}
		if item := strings.Join(items[:n], ","); open && n > 1 && !strings.Contains(item, "]") {
			r.pair(s, line, items[0])
			r.skipLine(line) // the bracket is never closed
		} else if item != "" {
			r.pair(s, line, item)
		}
		items = items[n:]
	}
}

// pair reads KEY=VALUE.
func (r *lineReader) pair(s scope, line int, text string) {
	key, value, ok := strings.Cut(text, "=")
	if !ok && !expansion.MatchString(key) && canonical(key) == "" {
		r.skipLine(line)
		return
	}
	if canonical(key) == "" && strings.Contains(value, "=") && mentionsSetting(value) {
		r.skipLine(line) // a list where one setting belongs
	}
	r.add(s, line, key, value)
	if e := &r.entries[len(r.entries)-1]; !ok && e.action == actionSet {
		e.action = actionIgnore
	}
}

func (r *lineReader) row(line string) bool {
	for _, pattern := range []*regexp.Regexp{configsRow, rpkRow} {
		if m := pattern.FindStringSubmatch(line); m != nil {
			r.add(r.section.withSource(m[3], m[1]), r.line, m[1], m[2])
			return true
		}
	}
	if m := versionLine.FindStringSubmatch(line); m != nil {
		r.version = entry{value: m[1], file: r.name, line: r.line}
		return true
	}
	if bareVariable.MatchString(line) {
		r.add(r.outer, r.line, line, "$"+line)
		return true
	}
	if r.variables(line) {
		return true
	}
	if m := variable.FindStringSubmatch(line); m != nil {
		if strings.Contains(line, m[1]+": ") {
			m[2] = exactInteger(strings.TrimSpace(m[2]))
		}
		r.add(r.outer, r.line, m[1], m[2])
		return true
	}
	if list, ok := strings.CutPrefix(line, "Configs:"); ok {
		r.list(r.section, r.line, list)
		return true
	}
	if rpkLayout.MatchString(line) {
		r.describedCounts(line)
		return true
	}
	return partitionRow.MatchString(line)
}

func (r *lineReader) property(text string) {
	values, err := Properties([]byte(text))
	if err != nil {
		r.skip()
	}
	for key, value := range values {
		if indented := text[0] == ' ' || text[0] == '\t'; !indented && isBrokerKey(key) {
			r.section = r.outer // server.properties follows the output of a tool
		}
		isYAML := strings.Contains(text, key+": ") // without nesting, it is read as properties
		if isYAML {
			value = exactInteger(value)
		}
		switch {
		case canonical(key) != "" && strings.Contains(value, "="):
			r.list(r.section, r.line, key+"="+value)
		case isYAML && respelt(key) != "":
			r.addField(r.section, r.line, key, value)
		case strings.Contains(value, "=") && mentionsSetting(value):
			r.skip()
		case canonical(key) != "" || settingName.MatchString(key):
			r.add(r.section, r.line, key, value)
		default:
			r.skip()
		}
	}
}

func (r *lineReader) skip() { r.skipLine(r.line) }
