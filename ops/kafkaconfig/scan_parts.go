package kafkaconfig

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// part is a YAML or JSON document, or the lines between two of them.
type part struct {
	text        string
	linesBefore int
	// documents is nil for lines. err says why a part that looks like a document is invalid.
	documents []*yaml.Node
	err       error
}

var (
	yamlKey = regexp.MustCompile(`^\s*(- +)?["']?[\w\[][\w./>\[\]-]*["']?:(\s|$)`)
	// yamlRest matches the other lines of a document.
	yamlRest = regexp.MustCompile(`^(\s|$|---|- )`)
	// yamlNesting matches a line that a list of properties cannot have.
	yamlNesting = regexp.MustCompile(
		`^\s*(apiVersion:|- +name:|(- +)?[A-Za-z][\w.-]*:[ \t]*(\{[^{]|[#&|].*|$))`)
	// label matches a word that introduces prose or a config, as in "Problem: we lose records".
	label = regexp.MustCompile(`^([A-Z][a-z]+|EDIT|UPD\w*|PS|Q):(\s*$| +\S+\s)`)
	// sectionLabel matches what only looks like a label.
	sectionLabel = regexp.MustCompile(
		`^(Producer|Consumer|Kafka):\s*\n[ \t]|^\w+:\s*\n +[A-Z][a-z]`)
	elision = regexp.MustCompile(`(?m)^[ \t]*(\.\.\.|…)[ \t]*$`)
)

// separate splits a text into documents and the lines around them.
func separate(text string, linesBefore int) (parts []part) {
	lines := strings.Split(elision.ReplaceAllString(text, ""), "\n")
	done := 0
	cut := func(end int) part {
		p := part{text: strings.Join(lines[done:end], "\n"), linesBefore: linesBefore + done}
		done = end
		return p
	}
	for i := 0; i < len(lines); {
		length, isDocument := blockAt(lines[i:])
		if isDocument {
			around := cut(i)
			parts = append(parts, around, cut(i+length).parsed())
		}
		i += length
	}
	return append(parts, cut(len(lines)))
}

// blockAt returns how many lines belong to the first, and whether they look like a document.
func blockAt(lines []string) (length int, isDocument bool) {
	if length := jsonLength(lines); length > 0 {
		return length, json.Valid([]byte(strings.Join(lines[:length], "\n")))
	}
	if !isYAMLKey(lines) {
		return 1, false
	}
	length = 1
	for length < len(lines) && (yamlRest.MatchString(lines[length]) || isYAMLKey(lines[length:])) {
		length++
	}
	return length, slices.ContainsFunc(lines[:length], yamlNesting.MatchString)
}

// isYAMLKey tells whether the first line begins with a field's name.
func isYAMLKey(lines []string) bool {
	if label.MatchString(lines[0]) {
		return len(lines) > 1 && sectionLabel.MatchString(lines[0]+"\n"+lines[1])
	}
	return yamlKey.MatchString(lines[0])
}

// jsonLength counts the lines from an opening bracket to its pair, or to the end without one.
func jsonLength(lines []string) int {
	if !jsonStart.MatchString(strings.Join(lines[:min(2, len(lines))], "")) || lines[0] == "" {
		return 0
	}
	depth := 0
	for i, line := range lines {
		depth += strings.Count(line, "{") + strings.Count(line, "[")
		depth -= strings.Count(line, "}") + strings.Count(line, "]")
		if depth <= 0 {
			return i + 1
		}
	}
	return len(lines)
}

// parsed also reads a document that is invalid only for its tabs, but keeps the error.
func (p part) parsed() part {
	text := p.text
	if jsonStart.MatchString(text) {
		text = strings.ReplaceAll(text, "\t", " ") // YAML does not take all of JSON's tabs
	}
	p.documents, p.err = documentsIn(text, p.linesBefore)
	if p.err != nil && strings.Contains(text, "\t") {
		p.documents, _ = documentsIn(strings.ReplaceAll(text, "\t", "  "), p.linesBefore)
	}
	return p
}

func documentsIn(text string, linesBefore int) (documents []*yaml.Node, err error) {
	err = eachDocument(text, func(document *yaml.Node) error {
		shiftLines(document, linesBefore)
		documents = append(documents, document)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return documents, nil
}

func shiftLines(n *yaml.Node, lines int) {
	n.Line += lines
	for _, item := range n.Content {
		shiftLines(item, lines)
	}
}
