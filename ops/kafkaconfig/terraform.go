package kafkaconfig

import (
	"errors"
	"regexp"
	"slices"
	"strings"
)

var (
	terraformToken = regexp.MustCompile(`(?s)#[^\n]*|//[^\n]*|/\*.*?(?:\*/|$)|` +
		`"(?:[^"\\\n]|\\.)*"|[\w.-]+|\n|\S`)
	terraformLiteral = regexp.MustCompile(`^("[^"$]*"|-?[\d.]+|true|false|null)$`)
)

// pendingTopic stands for a resource's topic, whose name may follow its settings.
const pendingTopic = "(pending)"

// terraformReader collects the attributes of topic resources. It evaluates no expressions.
type terraformReader struct {
	*File
	line, depth int
	// resource and topic are the label and the name of the current resource, if it is a topic;
	// first is its first entry.
	resource, topic string
	first           int
}

func (f *File) readTerraform(text string) error {
	r := terraformReader{File: f, line: 1}
	var words []string
	for _, token := range terraformToken.FindAllString(text, -1) {
		switch {
		case token[0] == '#', strings.HasPrefix(token, "//"), strings.HasPrefix(token, "/*"):
		case strings.Contains("{},\n", token):
			r.statement(words)
			r.nest(token)
			words = words[:0]
		default:
			words = append(words, token)
		}
		r.line += strings.Count(token, "\n")
	}
	if r.depth != 0 {
		return errors.New("invalid Terraform: the braces do not match")
	}
	return nil
}

func (r *terraformReader) nest(token string) {
	switch token {
	case "{":
		r.depth++
	case "}":
		r.depth--
	}
	if r.depth == 0 && r.resource != "" {
		for i := r.first; i < len(r.entries); i++ {
			r.entries[i].topic = r.topic
		}
		r.counts[r.topic] = r.counts[pendingTopic]
		delete(r.counts, pendingTopic)
		delete(r.topics, pendingTopic)
		r.topics[r.topic], r.resource = true, ""
	}
}

func (r *terraformReader) statement(words []string) {
	if len(words) == 0 {
		return
	}
	key, value := strings.Trim(words[0], `"`), strings.Join(words[min(2, len(words)):], " ")
	expression := !terraformLiteral.MatchString(value)
	if r.resource != "" && r.depth == 1 {
		r.count(pendingTopic, key, value)
	}
	isComputed := key == "dynamic" || r.depth > 1 && (key == "for" || key == "(")
	switch inTopic := r.resource != ""; {
	case r.depth == 0 && key == "resource" && value != "" && strings.HasSuffix(words[1], `_topic"`):
		r.resource, r.first = strings.Trim(value, `"`), len(r.entries)
		r.topic = r.resource
	case inTopic && isComputed,
		inTopic && slices.Contains(configFields, key) && value != "" && value != "null":
		r.hide(scope{}, r.line, strings.Join(words, " "))
	case !inTopic || value == "":
		r.listUnread(words)
	case r.depth == 1 && (key == "name" || key == "topic_name" || key == "topic_id"):
		r.topic = strings.Trim(value, `"`)
		if expression && !isTopicExpression(r.topic) {
			r.topic = "${" + r.topic + "}"
		}
	case r.depth > 1 || respelt(key) != "" || retentionUnits[key] != 0:
		if respelt(key) == "" && retentionUnits[key] == 0 {
			key = strings.ReplaceAll(key, "_", ".")
		}
		r.addField(scope{topic: pendingTopic}, r.line, key, value)
		r.entries[len(r.entries)-1].expression = expression || expansion.MatchString(value)
	default:
		r.listUnread(words)
	}
}

// listUnread lists a statement that looks like a setting.
func (r *terraformReader) listUnread(words []string) {
	if key := strings.Trim(words[0], `"`); resemblesSetting(key) {
		r.ignore(r.line, key)
	} else if slices.ContainsFunc(words, mentionsSetting) {
		r.skipLine(r.line)
	}
}
