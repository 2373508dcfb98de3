package kafkaconfig

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Aliases can make a small document cyclic or exponentially large.
const (
	maxNodes = 1_000_000
	maxDepth = 64
)

var errTooLarge = errors.New("the YAML or JSON document is too large or too deeply nested")

// template matches the expressions that keep a file from being valid YAML or JSON.
var template = regexp.MustCompile(`\{[{%][^{}\n]*\}+|\$\{[^{}\n]*\}`)

// anchorName is what the library's errors quote of a text, such as a password that starts with *.
var anchorName = regexp.MustCompile(`'[^']{2,}'`)

// configFields are the fields under which tools keep a topic's settings.
var configFields = []string{"config", "configs", "configEntries", "configuration", "settings",
	"properties"}

// listFields hold variables or settings, but do not show that their parent is a topic.
var listFields = []string{"environment", "env", "extraEnvVars", "options", "extraConfig",
	"overrideConfiguration", "configurationOverrides"}

// treeReader finds settings at any depth of YAML and JSON documents.
type treeReader struct {
	*File
	nodes, depth int
	tooLarge     bool
	// read holds the names and values that were read as settings.
	read map[*yaml.Node]bool
}

func (f *File) readYAML(text string) error {
	r, parts := treeReader{File: f}, separate(text, 0)
	isScript := func(p part) bool { return p.documents == nil && toolStart.MatchString(p.text) }
	if !slices.ContainsFunc(parts, isScript) {
		return eachDocument(text, r.readDocument)
	}
	for _, p := range parts { // commands stand beside the documents
		err := p.err
		if p.documents == nil {
			f.readLines(p.text, p.linesBefore, scope{})
		}
		for _, document := range p.documents {
			err = cmp.Or(err, r.readDocument(document))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *treeReader) readDocument(document *yaml.Node) error {
	r.read = map[*yaml.Node]bool{}
	r.walk(document, scope{})
	r.listUnread(document)
	if r.tooLarge {
		return errTooLarge
	}
	return nil
}

// eachDocument visits the YAML or JSON documents of a text, up to the first error.
func eachDocument(text string, visit func(*yaml.Node) error) error {
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err == io.EOF {
			return nil
		} else if at := template.FindStringIndex(text); err != nil && at != nil {
			return fmt.Errorf("line %d, %.80s: %w", 1+strings.Count(text[:at[0]], "\n"),
				quoteExpression(text[at[0]:at[1]]), errExpression)
		} else if err != nil {
			cause := anchorName.ReplaceAllString(strings.TrimPrefix(err.Error(), "yaml: "), "…")
			return fmt.Errorf("invalid YAML or JSON: %s", cause)
		}
		if err := visit(&document); err != nil {
			return err
		}
	}
}

// field returns the first of the named fields that a mapping has, or an empty node.
func field(n *yaml.Node, names ...string) *yaml.Node {
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if slices.Contains(names, n.Content[i].Value) {
			return cmp.Or(n.Content[i+1].Alias, n.Content[i+1])
		}
	}
	return &yaml.Node{}
}

func (r *treeReader) walk(n *yaml.Node, s scope) {
	r.nodes += 1 + len(n.Content) + strings.Count(n.Value, "\n")
	r.tooLarge = r.tooLarge || r.nodes > maxNodes || r.depth > maxDepth
	if r.tooLarge {
		return
	}
	r.depth++
	defer func() { r.depth-- }()
	switch n.Kind {
	case yaml.AliasNode:
		r.walk(n.Alias, s)
	case yaml.MappingNode:
		r.mapping(n, s)
	case yaml.ScalarNode:
		key, _, isPair := strings.Cut(n.Value, "=")
		if n.Style == yaml.LiteralStyle {
			r.readLines(n.Value, n.Line, s)
		} else if isPair && settingName.MatchString(key) || toolStart.MatchString(n.Value) ||
			bareVariable.MatchString(n.Value) {
			r.readLines(n.Value, n.Line-1, s)
		} else {
			return
		}
		r.read[n] = true
	default:
		if r.execForm(n, s) {
			return
		}
		for _, item := range n.Content {
			r.walk(item, s)
		}
	}
}

// execForm reads a command that is given as a list of words.
func (r *treeReader) execForm(n *yaml.Node, s scope) bool {
	var words []string
	for _, item := range n.Content {
		if item.Kind != yaml.ScalarNode || toolStart.MatchString(item.Value) {
			return false
		}
		words = append(words, item.Value)
	}
	command := strings.Join(words, " ")
	if !toolStart.MatchString(command) {
		return false
	}
	r.readLines(command, n.Line-1, s)
	r.read[n] = true
	return true
}

// container reads a field that holds settings, and records the expressions that stand for some.
func (r *treeReader) container(n *yaml.Node, s scope) {
	r.walk(n, s)
	for i, item := range append([]*yaml.Node{n}, n.Content...) {
		switch hidden := hiddenName(item.Value); {
		case n.Kind == yaml.MappingNode && i > 0 && i%2 == 0, r.read[item]: // a value
		case hidden != "":
			r.hide(s, item.Line, hidden)
		case isTemplate(item):
			r.hide(s, item.Line, "{{ }}")
		}
	}
}

// isTemplate reports whether a node is {{ ... }}, which YAML reads as a mapping used as a key.
func isTemplate(n *yaml.Node) bool {
	return n.Kind == yaml.MappingNode && len(n.Content) > 0 && n.Content[0].Kind == yaml.MappingNode
}

// listUnread lists the fields and strings that look like settings, but were not read.
func (r *treeReader) listUnread(n *yaml.Node) {
	if r.read[n] {
		return
	}
	if strings.Contains(n.Value, "=") && mentionsSetting(n.Value) {
		r.skipLine(n.Line)
	}
	for i, item := range n.Content {
		isName := n.Kind == yaml.MappingNode && i%2 == 0
		if isName && !r.read[item] && resemblesSetting(item.Value) &&
			!hasTopicKeys(n.Content[i+1]) {
			r.ignore(item.Line, item.Value)
		}
		r.listUnread(item)
	}
}

func (r *treeReader) mapping(n *yaml.Node, s scope) {
	spec, name := field(n, "spec"), field(n, "name", "key", "configName", "resourceName").Value
	s.owner = "the section at line " + strconv.Itoa(n.Line)
	switch field(n, "kind").Value {
	case "KafkaTopic":
		s.topic = cmp.Or(field(spec, "topicName", "name").Value,
			field(field(n, "metadata"), "name").Value)
		r.topics[s.topic] = true
		for i := 0; i+1 < len(spec.Content); i += 2 {
			r.count(s.topic, spec.Content[i].Value, spec.Content[i+1].Value)
		}
		s.declared = true
		r.container(field(spec, configFields...), s)
		r.configMapRefs(spec, s)
		return
	case "ConfigMap":
		if strings.Contains(field(n, "apiVersion").Value, "jikkou.io/") {
			return // it applies only to the topics that refer to it
		}
	case "Kafka":
		s.level = levelStaticBroker
		r.container(field(field(spec, "kafka"), "config"), s)
		r.container(field(field(spec, "configOverrides"), "server"), s)
		return
	}
	s.topic = cmp.Or(field(n, "topic", "topic_name", "topicName").Value, s.topic)
	if value := field(n, "value", "configValue", "valueFrom"); name != "" && value.Kind != 0 {
		r.setting(s.withSource(field(n, "source").Value, name), n.Line, name, value)
		r.read[n] = true
		return
	}
	name = cmp.Or(name, field(field(n, "summary", "meta"), "name").Value)
	if name != "" && declaresTopic(n) {
		s.topic = name
		r.topics[name] = true
	}
	name = cmp.Or(name, field(field(n, "metadata"), "name").Value)
	if name != "" &&
		isTopicSpec(spec) {
		s.topic = cmp.Or(field(spec, "topicName").Value, name)
		r.topics[s.topic] = true
		r.configMapRefs(spec, s)
	}
	merged := len(r.entries)
	r.walk(field(n, "<<"), s)
	for i := merged; i < len(r.entries); i++ {
		r.entries[i].owner = s.owner
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		r.pair(n.Content[i], cmp.Or(n.Content[i+1].Alias, n.Content[i+1]), s)
	}
}

// declaresTopic reports whether the name in a mapping is that of a topic.
func declaresTopic(n *yaml.Node) bool {
	if field(n, "services").Kind != 0 {
		return false
	}
	return field(n, configFields...).Kind != 0 || isTopicSpec(n) ||
		hasTopicKeys(field(n, "options"))
}

// isTopicSpec reports whether a mapping has the fields in which tools declare a topic.
func isTopicSpec(n *yaml.Node) bool {
	hasToolsField := field(n, "retentionMinutes", "retention_hours", "configMapRefs").Kind != 0
	hasPartitionsAndConfig := field(n, "partitions").Kind != 0 &&
		field(n, configFields...).Kind != 0
	return configuresTopic(n) || hasToolsField || hasPartitionsAndConfig
}

// configuresTopic reports whether a mapping has a topic's settings, itself or in its config.
func configuresTopic(n *yaml.Node) bool {
	return hasTopicKeys(n) || hasTopicKeys(field(n, configFields...))
}

// configMapRefs records Jikkou's references to shared settings.
func (r *treeReader) configMapRefs(spec *yaml.Node, s scope) {
	if refs := field(spec, "configMapRefs"); len(refs.Content) > 0 {
		r.hide(s, refs.Line, "configMapRefs")
	}
}

func (r *treeReader) pair(name, value *yaml.Node, s scope) {
	key := name.Value
	r.count(s.topic, key, value.Value)
	scalar := value.Kind == yaml.ScalarNode && value.Style != yaml.LiteralStyle
	switch {
	case key == "<<" || strings.HasPrefix(key, "x-"): // templates count where they are merged
	case scalar && toolStart.MatchString(value.Value): // also under ansible.builtin.command
		r.walk(value, s)
	case canonical(key) != "", respelt(key) != "", retentionUnits[key] != 0,
		(scalar || isTemplate(value)) && settingName.MatchString(key):
		r.setting(s, name.Line, key, value)
		r.read[name] = true
	case slices.Contains(configFields, key), slices.Contains(listFields, key):
		r.container(value, s)
	default:
		mayNameTopic := s.topic == "" && key != "spec" && key != "data"
		if mayNameTopic && field(value, "name").Kind == 0 && configuresTopic(value) {
			s.topic = key
		}
		r.walk(value, s)
	}
}

func hasTopicKeys(n *yaml.Node) bool {
	for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
		key := cmp.Or(respelt(n.Content[i].Value), n.Content[i].Value)
		if canonical(key) != "" && !isBrokerKey(key) {
			return true
		}
	}
	return false
}

func (r *treeReader) setting(s scope, line int, key string, value *yaml.Node) {
	if inner := field(value, "value"); inner.Kind != 0 {
		s, value = s.withSource(field(value, "source").Value, key), inner
	}
	text := value.Value
	if value.Tag == "!!null" && bareVariable.MatchString(key) {
		text = "$" + key
	} else if value.Tag == "!!null" {
		text = "null"
	} else if value.Tag == "!!float" {
		text = exactInteger(text)
	} else if value.Kind == yaml.SequenceNode {
		var items []string
		for _, item := range value.Content {
			items = append(items, item.Value)
		}
		text = strings.Join(items, ",")
		r.nodes += len(items)
	}
	r.addField(s, line, key, text)
	e := &r.entries[len(r.entries)-1]
	e.expression = e.expression || value.Kind == yaml.MappingNode
}

// exactInteger rewrites a float such as Helm's 2.592e+09 as an integer. It leaves other text as it
// is, including fractions and numbers from 2^53 on, which may have been rounded.
func exactInteger(text string) string {
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || n != math.Trunc(n) || math.Abs(n) >= 1<<53 {
		return text
	}
	integer := strconv.FormatInt(int64(n), 10)
	mantissa, _, _ := strings.Cut(strings.ToLower(text), "e")
	if strings.Trim(strings.Replace(mantissa, ".", "", 1), "+-0") != strings.Trim(integer, "-0") {
		return text // ParseFloat dropped digits
	}
	return integer
}
