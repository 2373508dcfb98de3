package secret

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Names are matched as dotted words, whichever way they were spelt.
var (
	credential = regexp.MustCompile(`(^|\.)(pw|pwd|pin|psk|otp|salt|sig|sas|dsn|creds?)($|\.)|` +
		`pass($|\.|w|phrase|code)|secret|token|credential|jaas|apikey|парол|токен|секрет`)
	// ofCredential are words that suggest one only inside a name, since a record has a key too.
	ofCredential = regexp.MustCompile(
		`\.(keys?|auth|hash|code|cookie|seed|signature)$|(^|\.)(key|auth|private)\.`)
	// descriptive names say where or what a thing is, in any product.
	descriptive = regexp.MustCompile(`(^|\.)(name|namespace|kind|type|class|image|version|id|` +
		`topics?|groups?|hosts?|ports?|servers?|brokers?|partitions?|replicas|leader|isr|offset|` +
		`mechanisms?|protocol|level|location|file|dir|format|error|exception|status|state|` +
		`(de)?serializer|converter|registry\.url)$`)
)

var (
	numberOrSwitch = regexp.MustCompile(`(?i)^([\[(]?-?\d[\d.,_*%]*([kmgt]i?b?|ms|min|[bshdl])?` +
		`[\])]?|true|false|yes|no|on|off|(en|dis)abled|null|none|all|` +
		`compact|delete|earliest|latest|read_(un)?committed)$`)
	plainPart = regexp.MustCompile(`^(\pL*|\pL{0,2}\d+|\d+\pL{1,3}|\d+T\d+|\d+b\d)$`)
	// publicWord only looks generated: an address, or one of the IDs that Kafka prints.
	publicWord = regexp.MustCompile(`https?://\S+|(?i:\b(cluster|topic|directory)[ ._-]?id)\W+\S+`)
	// longWord may be key material, or a password that no name introduces.
	longWord = regexp.MustCompile(publicWord.String() +
		`|[^\s"'\x60<>()\[\]{},:;=|\\]{7,}=*`)
	longHex     = regexp.MustCompile(`[[:xdigit:]]{48}`)
	digitInside = regexp.MustCompile(`\d\pL`)
)

// dotted spells the name of a variable, a field or a constant as Kafka would.
func dotted(name string) string {
	var words []rune
	last := '.'
	for _, r := range strings.TrimSuffix(name, "_CONFIG") {
		if isSign(r) {
			r = '.'
		} else if unicode.IsUpper(r) && unicode.IsLower(last) {
			words = append(words, '.')
		}
		if r != '.' || last != '.' {
			words, last = append(words, unicode.ToLower(r)), r
		}
	}
	return string(words)
}

func isSign(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

func suggestsCredential(name string) bool {
	words := dotted(name)
	return isSecretName(name) || credential.MatchString(words) || ofCredential.MatchString(words)
}

// isPlain takes words, numbers and the likes of INC-42, b1 or /var/log, but not hunter2.
func isPlain(text string) bool {
	isJoint := func(r rune) bool { return strings.ContainsRune(" -_./:@,()'`’…", r) }
	parts := strings.FieldsFunc(strings.TrimRight(text, "!?;"), isJoint)
	return !slices.ContainsFunc(parts, func(p string) bool { return !plainPart.MatchString(p) })
}

// withoutKeyMaterial hides the words that look generated. A sentence may name a class such as
// Log4jAppender, so it needs more evidence, and a line that handles a credential needs less.
func (p *paste) withoutKeyMaterial(line string) string {
	isGenerated := func(run string) bool {
		lower := strings.FieldsFunc(run, func(r rune) bool { return !unicode.IsLower(r) })
		hasBothCases := len(lower) > 0 && strings.ToLower(run) != run
		isMixed := hasBothCases && digitInside.MatchString(run)
		hasNoWords := hasBothCases && len(strings.Join(lower, "")) < 3*len(lower)
		isSuspect := isMixed && !p.isSentence || p.handlesCredential && !isPlain(run)
		return isSuspect && len(run) >= 7 ||
			hasNoWords && (isMixed && len(run) >= 12 || len(run) >= 24) || longHex.MatchString(run)
	}
	return longWord.ReplaceAllStringFunc(line, func(word string) string {
		if !publicWord.MatchString(word) &&
			slices.ContainsFunc(strings.FieldsFunc(word, isSign), isGenerated) {
			return Hidden
		}
		return word
	})
}
