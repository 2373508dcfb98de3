package logscan

import (
	"encoding/json"
	"strings"
)

// addJSON takes the messages out of a line of JSON: one record, many, or a fragment of an indented
// document. It reports false if the line holds none.
func (s *Scanner) addJSON(at Location) (found bool) {
	rest := at.Text
	if !strings.HasPrefix(strings.TrimLeft(rest, "[{ "), `"`) {
		return false
	}
	if strings.HasPrefix(rest, `{"error_code":`) { // a REST response, whose code is a part of it
		return false
	}
	var key, levelName string
	var texts []string
	endRecord := func() {
		if len(texts) == 0 {
			return
		}
		for line := range strings.Lines(levelName + " " + strings.Join(texts, " ")) {
			at.Text = strings.TrimSpace(line)
			s.addLine(at)
		}
		found, levelName, texts = true, "", texts[:0]
	}
	for {
		between, quoted, ok := strings.Cut(rest, `"`)
		if !ok {
			break
		}
		if _, next, closed := strings.Cut(between, "}"); closed && strings.Contains(next, "{") {
			endRecord()
		}
		if strings.HasPrefix(quoted, `,"`) && strings.Trim(between, ":,[{ ") != "" {
			rest = quoted // the end of a value that lost its opening quote when it was redacted
			continue
		}
		var value string
		value, rest = cutString(quoted)
		switch {
		case strings.HasPrefix(strings.TrimLeft(rest, " "), ":"):
			key = strings.ToLower(value)
		case strings.Contains(key, "level") || key == "severity":
			levelName = strings.ToUpper(value)
		case !strings.Contains(between, ":") || isException(value): // an array item or a trace
			texts = append(texts, lineBreakAfter(texts)+value)
		case strings.Contains(value, " ") || isMessageField(key):
			texts = append(texts, value)
		}
	}
	if strings.Count(rest, " ") > 1 && strings.ContainsAny(rest, "aeiou") { // text, not JSON
		texts = append(texts, rest)
	}
	endRecord()
	return found
}

func lineBreakAfter(texts []string) string {
	if len(texts) == 0 {
		return ""
	}
	return "\n"
}

func isMessageField(key string) bool {
	switch key {
	case "message", "msg", "log", "error", "err", "code", "type", "logger", "logger_name":
		return true
	}
	return false
}

// cutString decodes a JSON string from after its opening quote. A truncated or malformed string is
// returned as written.
func cutString(text string) (value, rest string) {
	end := 0
	for end < len(text) && text[end] != '"' {
		if text[end] == '\\' {
			end++
		}
		end++
	}
	raw := text[:min(end, len(text))]
	rest = text[min(end+1, len(text)):]
	if strings.Contains(raw, `\`) {
		var decoded string
		if json.Unmarshal([]byte(`"`+raw+`"`), &decoded) == nil {
			return clean(decoded), rest
		}
	}
	return raw, rest
}
