package clientconfig

import (
	"errors"
	"regexp"
	"strings"

	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func (s settings) mechanism() (sasl.Mechanism, error) {
	name := strings.ToUpper(s["sasl.mechanism"])
	const choices = "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512"
	if name == "" {
		return nil, errors.New("sasl.mechanism is not set, and Kafka's default GSSAPI is not " +
			"supported; use " + choices)
	}
	if name != "PLAIN" && name != "SCRAM-SHA-256" && name != "SCRAM-SHA-512" {
		return nil, unsupported("sasl.mechanism", name, choices)
	}
	options := jaasOptions(s["sasl.jaas.config"])
	user, password := options["username"], options["password"]
	if user == "" || password == "" {
		return nil, errors.New(`sasl.jaas.config: expected LOGIN_MODULE required ` +
			`username="..." password="...";`)
	}
	if name == "PLAIN" {
		return plain.Auth{User: user, Pass: password}.AsMechanism(), nil
	}
	auth := scram.Auth{User: user, Pass: password,
		IsToken: strings.EqualFold(options["tokenauth"], "true")}
	if name == "SCRAM-SHA-256" {
		return auth.AsSha256Mechanism(), nil
	}
	return auth.AsSha512Mechanism(), nil
}

var (
	// jaasToken matches a comment, or an option with a double-quoted, single-quoted or bare value.
	jaasToken = regexp.MustCompile(`(?s:/\*.*?\*/)|//.*|([\w.-]+)\s*=\s*` +
		`(?:"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|([^\s;"']+))`)
	jaasEscape = regexp.MustCompile(`\\([0-3][0-7]{2}|[0-7]{1,2}|.)`)
)

func jaasOptions(entry string) map[string]string {
	options := map[string]string{}
	for _, m := range jaasToken.FindAllStringSubmatch(entry, -1) {
		options[m[1]] = jaasEscape.ReplaceAllStringFunc(m[2]+m[3], unescape) + m[4]
	}
	return options
}

// unescape decodes one escape sequence as java.io.StreamTokenizer does.
func unescape(sequence string) string {
	text := sequence[1:]
	if i := strings.Index("abfnrtv", text); i >= 0 {
		return "\a\b\f\n\r\t\v"[i : i+1]
	}
	if text[0] < '0' || text[0] > '7' {
		return text
	}
	var code rune
	for _, digit := range text {
		code = code*8 + digit - '0'
	}
	return string(code)
}
