package kafkaconfig

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/text/charset"
)

// The limits of one file.
const (
	MaxBytes = 16 << 20
	maxLines = 250_000
	// maxArguments counts a command's arguments once for each topic that it names.
	maxArguments = 1_000_000
)

// level is the precedence of a value: the highest wins.
type level uint8

const (
	levelUnknown level = iota // the name of the setting decides
	levelStaticBroker
	levelRunningBroker // reported by a broker, whose file may have changed since it started
	levelClusterDefault
	levelDynamicBroker
	levelInternalTopic
	levelSaved     // in effect for the topic when its replicas were saved
	levelInherited // reported for the topic, but not set on it
	levelTopic
	levelOverride
)

// scope is what the surrounding text says about an entry.
type scope struct {
	topic string
	// owner tells apart the brokers or sections of one file.
	owner string
	level level
	// generated is set in the output of tools, where names cannot be misspelt.
	generated bool
	// altered is set in the arguments of a command.
	altered bool
	// declared is set in a resource whose settings an operator sends to the broker as they are.
	declared bool
}

// action is what an entry does.
type action uint8

const (
	actionSet     action = iota
	actionDelete         // removes the earlier values of the key
	actionIgnore         // the key is listed as not used
	actionInclude        // the value names a file of settings
	actionHidden         // the value is an expression that may expand to any settings
)

type entry struct {
	scope
	action     action
	key, value string
	file       string
	line       int
	// expression is set if the value is code that Highwater cannot evaluate.
	expression bool
	// isAmbiguous is set if an include's path and a passed file cannot be paired for certain.
	isAmbiguous bool
}

func (e *entry) source() string {
	if e.line == 0 {
		return e.file
	}
	return fmt.Sprintf("%s:%d", e.file, e.line)
}

// File is a parsed config file.
type File struct {
	name    string
	entries []entry
	// topics holds the topics that the file names: true if it lists all their overrides.
	topics map[string]bool
	counts map[string]Counts
	// skipped holds the numbers of the lines that were not understood.
	skipped []string
	// isScript is set if the file has commands that create or alter topics.
	isScript         bool
	commandArguments int
	// nothingRead is set if the file neither has a known setting nor describes a topic.
	nothingRead bool
	// version is the last release that a log states; isBrokerLog tells that it is the broker's.
	version     entry
	isBrokerLog bool
}

var (
	terraformStart = regexp.MustCompile(`(?m)^\s*resource\s+"[^"]+"\s+"`)
	jsonStart      = regexp.MustCompile(`^\s*(\{|\[\s*[\[\]{"])`)
	yamlBlock      = regexp.MustCompile(
		`(?m)^ *(apiVersion:|- +name:|(- +)?[a-z][\w-]*:[ \t]*(\{|[#&].*|$))`)
	// decoration matches terminal colours, Markdown fences and // comment lines.
	decoration = regexp.MustCompile("(?m)\x1b\\[[0-9;]*[mK]|^```\\w*$|^[ \t]*//.*")
	plainText  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\ufeff", "", "\u00a0", " ",
		"\u200b", "", "\x1a", "")
)

func newFile(name string) *File {
	return &File{name: name, topics: map[string]bool{}, counts: map[string]Counts{}}
}

// Parse detects the form of a file and reads it. The name is used in sources and errors.
func Parse(name string, data []byte) (*File, error) {
	f := newFile(name)
	text, err := decodePasted(data)
	switch {
	case err != nil:
	case strings.Count(text, "\n") > maxLines:
		err = fmt.Errorf("more than %d lines; describe only one topic", maxLines)
	case terraformStart.MatchString(text):
		err = f.readTerraform(text)
	case jsonStart.MatchString(text), yamlBlock.MatchString(text):
		err = f.readYAML(text)
	default:
		f.readLines(text, 0, scope{})
		f.markBrokerFile()
	}
	if f.commandArguments > maxArguments {
		err = fmt.Errorf("commands with more than %d arguments in all", maxArguments)
	}
	if err == nil && len(f.entries)+len(f.topics) == 0 {
		err = errors.New("no settings found; expected the output of kafka-configs.sh, " +
			"kafka-topics.sh or rpk, or properties, KAFKA_* variables, YAML, JSON or Terraform")
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	f.nothingRead = !slices.Contains(slices.Collect(maps.Values(f.topics)), true) &&
		!slices.ContainsFunc(f.entries, func(e entry) bool {
			return e.action == actionInclude || e.action != actionIgnore && canonical(e.key) != ""
		})
	return f, nil
}

// decodePasted also removes what terminals, editors and chats add to a text.
func decodePasted(data []byte) (string, error) {
	text, err := decode(data)
	return decoration.ReplaceAllString(plainText.Replace(text), ""), err
}

func decode(data []byte) (string, error) {
	if len(data) > MaxBytes {
		return "", fmt.Errorf("larger than the limit of %d MiB", MaxBytes>>20)
	}
	text := strings.ToValidUTF8(charset.Decode(data), "\ufffd")
	if strings.Contains(text, "\x00") {
		return "", errors.New("not text in UTF-8 or UTF-16")
	}
	return text, nil
}

// add records a setting. It translates the variables of Kafka's container images, and removes
// quotes and the brackets of a list.
func (f *File) add(s scope, line int, key, value string) {
	key = strings.Trim(key, ` "'`)
	if hidden := expansion.FindString(key); hidden != "" {
		f.hide(s, line, hidden)
		return
	}
	if name, ok := strings.CutPrefix(key, "KAFKA_"); ok {
		key = strings.ToLower(strings.ReplaceAll(strings.TrimPrefix(name, "CFG_"), "_", "."))
		s.topic, s.level = "", levelStaticBroker
	}
	f.put(entry{scope: s, line: line, key: key, value: strings.Trim(value, " \t\"'[]"),
		expression: expansion.MatchString(value)})
}

func (f *File) put(e entry) {
	if e.topic != "" && !f.topics[e.topic] {
		f.topics[e.topic] = false
	}
	e.file = f.name
	f.entries = append(f.entries, e)
}

// skipLine lists a line as not understood.
func (f *File) skipLine(line int) {
	if n := strconv.Itoa(line); len(f.skipped) == 0 || f.skipped[len(f.skipped)-1] != n {
		f.skipped = append(f.skipped, n)
	}
}

// withSource applies a ConfigSource of the admin API, such as DYNAMIC_TOPIC_CONFIG.
func (s scope) withSource(source, key string) scope {
	switch {
	case !strings.HasSuffix(source, "_CONFIG"):
		return s
	case source == "DYNAMIC_TOPIC_CONFIG":
		s.level = levelTopic
	case s.topic != "" || s.level == levelUnknown && !isBrokerKey(key):
		s.level = levelInherited
	case source == "DYNAMIC_BROKER_CONFIG":
		s.level = levelDynamicBroker
	case source == "DYNAMIC_DEFAULT_BROKER_CONFIG":
		s.level = levelClusterDefault
	default:
		s.level = levelRunningBroker
	}
	s.generated = true
	return s
}
