package secret

import (
	"regexp"
	"strings"
)

// afterHeaderName leads from the name Authorization to its value in a request, in JSON and in code.
const afterHeaderName = `\\?["'\]]*[ \t]*(?:=>?|[:,])[ \t]*\\?["'\[]*`

// longToken is longer than any word.
const longToken = `([\w.~+/-]{20,}=*)`

var (
	curl = regexp.MustCompile(`\bcurl(\.exe)?\s`)
	// curlUser is the flag, also at the end of a bundle such as -sSu, and one word of a shell.
	curlUser = regexp.MustCompile(`^(-[a-zA-Z]*[uU] +|-[uU]|--(?:proxy-)?user[ =]+)` +
		`((?:"[^"\n]*"|'[^'\n]*'|[^\s"'\x60])+)`)
	// header has a well-known scheme, and otherHeader another one or none.
	header = regexp.MustCompile(`^(` + afterHeaderName +
		`(?i:basic|bearer|token|api-?key) +)([\w.~+/-]+=*)`)
	otherHeader = regexp.MustCompile(`^(` + afterHeaderName + `(?:[a-zA-Z]+ +)?)` + longToken)
	// bearer follows that word where the header's name is missing.
	bearer = regexp.MustCompile(`^( +)` + longToken)
	// inSentence is a word that another follows, or that ends a sentence.
	inSentence = regexp.MustCompile(`^\pL{1,15}(,? \pL|\.(\s|$))`)
)

// userOfCurl finds the user:password of curl. Other tools mean a user and a group by it.
func (s *scan) userOfCurl(flag span) span {
	found := curlUser.FindStringSubmatch(s.ahead(flag.from))
	if found == nil || !strings.Contains(found[2], ":") || !curl.MatchString(s.commandTo(flag)) {
		return span{}
	}
	user, word := group(flag.from, found), found[2]
	if strings.Contains(`"'`, word[:1]) && strings.IndexByte(word[1:], word[0]) == len(word)-2 {
		return span{from: user.from + 1, to: user.to - 1}
	}
	return user
}

// credentialOfHeader leaves the scheme, and a sentence such as "Authorization: Basic is enough".
func (s *scan) credentialOfHeader(name span) span {
	found := group(name.to, header.FindStringSubmatch(s.text[name.to:]))
	// In lower case, the name may as well be a topic's or a record's key.
	if found == (span{}) && strings.HasSuffix(s.text[:name.to], "Authorization") {
		return s.tokenAfter(name, otherHeader)
	}
	if inSentence.MatchString(s.ahead(found.from)) {
		return span{}
	}
	return found
}

// tokenAfter tells a token by its digits from a long name, such as that of a config.
func (s *scan) tokenAfter(word span, pattern *regexp.Regexp) span {
	found := group(word.to, pattern.FindStringSubmatch(s.text[word.to:]))
	if !strings.ContainsAny(s.text[found.from:found.to], "0123456789") {
		return span{}
	}
	return found
}
