package secret

import (
	"cmp"
	"iter"
	"regexp"
	"strings"
)

// Hidden stands where a secret was. Kafka's own logs write the same.
const Hidden = "[hidden]"

const pemStart = "-----BEGIN"

// pemGap parts the lines of a key, also where a string has them escaped.
const pemGap = `(?:\\[rn]|[\s\\])*`

// reach bounds each look ahead, so that the work grows no faster than the text.
const reach = 1024

var (
	userinfo = regexp.MustCompile(
		`^(\\?:\\?/\\?/)([^\s/?#,]+|[^\s/?#,:]+:\d*[^\s/?#,\d][^\s@]*)@`)
	// ofRequestHeader follows the apiKey with which Kafka's logs name a request.
	ofRequestHeader = regexp.MustCompile(`^=\w+, apiVersion=`)
	// ofJAASUser follows the user_NAME with which a broker's login module lists a password.
	ofJAASUser = regexp.MustCompile(`^ *= *\\?"`)
	// pem follows pemStart: the rest of the first line, the key with the headers of an encrypted
	// one, and the last line.
	pem = regexp.MustCompile(`^( [A-Z0-9 ]+-----)((?:` + pemGap +
		`(?:(?:Proc-Type|DEK-Info): *[\w,-]+|[\w+/=]{4,}))*)` +
		`(` + pemGap + `-----END [A-Z0-9 ]+-----)?`)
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
	// A secret can hold a quote or a bracket that decides where its neighbour ends, so the text is
	// read again. This ends, because each change leaves less that is not Hidden.
	for {
		clean := removeOnce(text)
		if clean == text {
			return text
		}
		text = clean
	}
}

func removeOnce(text string) string {
	var clean strings.Builder
	copied := 0
	for _, found := range secretsOf(text) {
		value := text[found.from:found.to]
		clean.WriteString(text[copied:found.from] + Hidden + lineBreaksOf(value))
		copied = found.to
	}
	if copied == 0 {
		return text
	}
	return clean.String() + text[copied:]
}

// secretsOf yields the place of each secret, with the word that introduces it.
func secretsOf(text string) iter.Seq2[string, span] {
	return func(yield func(string, span) bool) {
		s := scan{text: text}
		for at := 0; at < len(text); {
			word := span{from: at, to: at}
			for word.to < len(text) && isNamePart(text[word.to]) {
				word.to++
			}
			if word.to == at {
				at++
				s.noteLineEnd(at)
				continue
			}
			found := s.secretAfter(word)
			at = max(word.to, found.to)
			if isBlank(text[found.from:found.to]) {
				continue
			}
			if !yield(text[word.from:word.to], found) {
				return
			}
		}
	}
}

// group is the place of a match's second group, if its first starts at an index.
func group(index int, match []string) span {
	if match == nil {
		return span{}
	}
	from := index + len(match[1])
	return span{from: from, to: from + len(match[2])}
}

func (s *scan) ahead(from int) string { return s.text[from:min(len(s.text), from+reach)] }

func (s *scan) lineTo(word span) string { return s.text[max(s.line, word.from-reach):word.from] }

func (s *scan) commandTo(word span) string {
	return s.text[s.command:min(word.from, s.command+reach)]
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
	name, ahead := s.text[word.from:word.to], s.ahead(word.to)
	switch {
	case strings.HasPrefix(ahead, "://"), strings.HasPrefix(ahead, `\://`),
		strings.HasPrefix(ahead, `:\/\/`): // as Java's properties and some JSON escape it
		return group(word.to, userinfo.FindStringSubmatch(ahead))
	case strings.HasSuffix(name, pemStart):
		return group(word.to, pem.FindStringSubmatch(s.text[word.to:]))
	case endsWith(name, "authorization"):
		return s.credentialOfHeader(word)
	case name == "apiKey" && ofRequestHeader.MatchString(ahead):
		return span{}
	case name == "Bearer":
		return s.tokenAfter(word, bearer)
	case strings.HasPrefix(name, "user_") && ofJAASUser.MatchString(ahead), isSecretName(name):
		if !ofKafka.MatchString(name) && aboutRecords.MatchString(s.commandTo(word)) {
			return span{}
		}
		return cmp.Or(s.contentOf(word), s.valueOf(word, ahead))
	case name[0] == '-':
		return s.userOfCurl(word)
	}
	return span{}
}
