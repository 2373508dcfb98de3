package secret

import (
	"regexp"
	"strings"
)

// Hidden stands where a secret was. Kafka's own logs write the same.
const Hidden = "[hidden]"

const pemStart = "-----BEGIN"

// reach bounds each look ahead, so that the work grows no faster than the text.
const reach = 1024

var (
	// separator is what follows a name in our lines, in properties, JSON, YAML and code, and in the
	// variables of a Kubernetes manifest.
	separator = regexp.MustCompile(
		`^(\\?["'\]]*[ \t]*(=>?|:)[ \t]*|["']?[ \t]*\n[ \t]*value:[ \t]*)`)
	// nextArgument is the comma of props.put(NAME, "value").
	nextArgument = regexp.MustCompile(`^["']?[ \t]*,\s*["']`)
	userinfo     = regexp.MustCompile(`^://([^\s/?#,]+|[^\s/?#,:]+:\d*[^\s/?#,\d][^\s@]*)@`)
	// pem follows pemStart: the rest of the first line, the key, and the last line.
	pem = regexp.MustCompile(
		`^( [A-Z0-9 ]+-----)((?:[\s\\]*[\w+/=]{4,})*)([\s\\]*-----END [A-Z0-9 ]+-----)?`)
	// lineStart is what may stand before the name of a setting that has a line to itself.
	lineStart = regexp.MustCompile(`^[\s#>"'-]*(export |ENV )?$`)
	// aboutRecords are the commands in which a name is a record's key.
	aboutRecords = regexp.MustCompile(`^[\s>$\x60]*(do )?(produce|send|raw|traffic|expect) `)
)

// span is the place of a secret in a text. The zero value is no secret.
type span struct{ from, to int }

// scan is a walk over a text. It remembers where the line began, to look back only once.
type scan struct {
	text string
	// line is where this line starts, and command where the first of those that it continues does.
	line, command int
}

// Remove replaces each secret by Hidden. Lines keep their numbers. A second call changes nothing.
func Remove(text string) string {
	var clean strings.Builder
	s, copied := scan{text: text}, 0
	for at := 0; at < len(text); {
		end := at
		for end < len(text) && isNamePart(text[end]) {
			end++
		}
		if end == at {
			at++
			s.noteLineEnd(at)
			continue
		}
		found := s.secretAfter(span{from: at, to: end})
		at = max(end, found.to)
		if value := text[found.from:found.to]; !isBlank(value) {
			clean.WriteString(text[copied:found.from] + Hidden + lineBreaksOf(value))
			copied = found.to
		}
	}
	if copied == 0 {
		return text
	}
	return clean.String() + text[copied:]
}

func (s *scan) noteLineEnd(after int) {
	if s.text[after-1] != '\n' {
		return
	}
	if !isContinued(s.text[s.line : after-1]) {
		s.command = after
	}
	s.line = after
}

func isContinued(line string) bool {
	line = strings.TrimRight(line, " \t\r")
	return strings.HasSuffix(line, `\`) || strings.HasSuffix(line, " ^") ||
		strings.HasSuffix(line, " `")
}

// isBlank also takes what Kafka's logs print for a secret.
func isBlank(value string) bool {
	value = strings.Trim(value, " \t\r\n\\")
	return value == "" || value == Hidden || value == "null"
}

// lineBreaksOf keeps the lines of a secret that has several, and a command that goes on over them.
func lineBreaksOf(value string) string {
	if strings.Contains(value, "\\\n") {
		return strings.Repeat(" \\\n", strings.Count(value, "\n"))
	}
	return strings.Repeat("\n", strings.Count(value, "\n"))
}

// secretAfter finds the secret that a word introduces.
func (s *scan) secretAfter(word span) span {
	name, rest := s.text[word.from:word.to], s.text[word.to:]
	ahead := rest[:min(len(rest), reach)]
	switch {
	case strings.HasPrefix(ahead, "://"):
		if found := userinfo.FindString(ahead); found != "" {
			return span{from: word.to + len("://"), to: word.to + len(found) - len("@")}
		}
	case strings.HasSuffix(name, pemStart):
		if found := pem.FindStringSubmatch(rest); found != nil {
			key := word.to + len(found[1])
			return span{from: key, to: key + len(found[2])}
		}
	case strings.HasPrefix(name, "user_") && strings.HasPrefix(ahead, `="`), // of JAAS
		isSecretName(name):
		command := s.text[s.command:min(word.from, s.command+reach)]
		if isOfKafka(name) || !aboutRecords.MatchString(command) {
			return s.valueOf(word, ahead)
		}
	}
	return span{}
}

// valueOf is empty if a name is only a word of a sentence.
func (s *scan) valueOf(name span, ahead string) span {
	word, before := s.text[name.from:name.to], s.text[max(s.line, name.from-reach):name.from]
	v := value{text: s.text, isAlone: lineStart.MatchString(before),
		isJAAS:    endsWith(word, "jaas.config"),
		isInQuery: strings.HasSuffix(before, "?") || strings.HasSuffix(before, "&")}
	isQualified := strings.ContainsAny(word, "._-")
	isArgument := strings.HasSuffix(strings.TrimRight(before, `"'`), "(") ||
		strings.HasSuffix(word, "_CONFIG")
	if comma := nextArgument.FindString(ahead); comma != "" && isQualified && isArgument {
		return v.at(name.to + len(comma) - len(`"`))
	}
	between := separator.FindString(ahead)
	if between == "" || !v.isAlone && !isQualified && between[0] == ':' {
		return span{}
	}
	return v.at(name.to + len(between))
}
