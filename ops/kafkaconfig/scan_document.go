package kafkaconfig

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// keyBrackets are Spring's way to keep the dots of a key.
var keyBrackets = strings.NewReplacer("[", ".", "]", "")

// walk lists the values of a document under their sections. It reports whether it could finish.
func (s *scanner) walk(n *yaml.Node, section string, depth int) bool {
	const mostWork = 4 * maxNodes
	n = cmp.Or(n.Alias, n)
	s.work += 1 + len(section) + len(n.Value)
	if s.work > mostWork || depth > maxDepth {
		return false
	}
	switch n.Kind {
	case yaml.ScalarNode:
		s.readString(n, section)
	case yaml.MappingNode:
		return s.walkMapping(n, section, depth)
	}
	return !slices.ContainsFunc(n.Content,
		func(item *yaml.Node) bool { return !s.walk(item, section, depth+1) })
}

func (s *scanner) walkMapping(n *yaml.Node, section string, depth int) bool {
	name := field(n, "name", "key", "configName")
	if value := field(n, "value", "configValue", "valueFrom"); name.Value != "" && value.Kind != 0 {
		s.addField(section, name.Value, n.Line, value)
		return s.walk(value, section, depth+1)
	}
	if field(n, "kind").Value == "KafkaTopic" { // other resources have replicas too
		section = "topic."
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		value := cmp.Or(n.Content[i+1].Alias, n.Content[i+1])
		inner := section
		if key.Value != "<<" {
			name := strings.TrimPrefix(keyBrackets.Replace(key.Value), ".")
			s.addField(section, name, key.Line, value)
			inner += name + "."
		}
		if !s.walk(value, inner, depth+1) {
			return false
		}
	}
	return true
}

// addField lists a field. One with a mapping or a template has no value that can be read.
func (s *scanner) addField(section, name string, line int, value *yaml.Node) {
	if inner := field(value, "value"); inner.Kind != 0 {
		value = inner
	}
	m := newMention(section, name, line)
	m.written = strings.TrimSpace(value.Value)
	if value.Kind == yaml.SequenceNode {
		var items []string
		for _, item := range value.Content {
			items = append(items, item.Value)
		}
		m.written = strings.Join(items, ",")
	}
	s.work += len(m.written)
	if value.Kind == yaml.MappingNode || value.Tag == "!!null" && m.written == "" {
		m.form = formNamed
	}
	m.evaluate(m.written)
	s.mentions = append(s.mentions, m)
}

func (s *scanner) readString(n *yaml.Node, section string) {
	linesBefore := n.Line - 1
	if n.Style == yaml.LiteralStyle || n.Style == yaml.FoldedStyle {
		linesBefore++
	}
	if strings.ContainsAny(n.Value, "= \n") { // a command, a file or a sentence
		s.readLines(n.Value, linesBefore, section)
	} else if variableName.MatchString(n.Value) { // Compose takes its value from outside
		m := newMention(section, n.Value, n.Line)
		m.form = formNamed
		s.mentions = append(s.mentions, m)
	}
}
