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
	userinfo = regexp.MustCompile(
		`^(\\?:\\?/\\?/)([^\s/?#,]+|[^\s/?#,:]+:\d*[^\s/?#,\d][^\s@]*)@`)
	// ofJAASUser follows the user_NAME with which a broker's login module lists a password.
	ofJAASUser = regexp.MustCompile(`^ *= *\\?"`)
	// pem follows pemStart: the rest of the first line, the key, and the last line.
	pem = regexp.MustCompile(
		`^( [A-Z0-9 ]+-----)((?:[\s\\]*[\w+/=]{4,})*)([\s\\]*-----END [A-Z0-9 ]+-----)?`)
	// aboutRecords are the commands, and the list in any other, in which a name is a record's key.
	aboutRecords = regexp.MustCompile(
		`^[\s>$\x60]*(do )?(produce|send|raw|traffic|expect) | records=\([^)]*$`)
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
	case strings.HasPrefix(ahead, "://"), strings.HasPrefix(ahead, `\://`),
		strings.HasPrefix(ahead, `:\/\/`): // as Java's properties and some JSON escape it
		if found := userinfo.FindStringSubmatch(ahead); found != nil {
			from := word.to + len(found[1])
			return span{from: from, to: from + len(found[2])}
		}
	case strings.HasSuffix(name, pemStart):
		if found := pem.FindStringSubmatch(rest); found != nil {
			key := word.to + len(found[1])
			return span{from: key, to: key + len(found[2])}
		}
	case strings.HasPrefix(name, "user_") && ofJAASUser.MatchString(ahead), isSecretName(name):
		command := s.text[s.command:min(word.from, s.command+reach)]
		if ofKafka.MatchString(name) || !aboutRecords.MatchString(command) {
			return s.valueOf(word, ahead)
		}
	}
	return span{}
}
