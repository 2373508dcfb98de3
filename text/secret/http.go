package secret

import (
	"regexp"
	"strings"
)

var (
	curl = regexp.MustCompile(`\bcurl(\.exe)?\s`)
	// curlUser is the flag, also at the end of a bundle such as -sSu, and one word of a shell.
	curlUser = regexp.MustCompile(`^(-[a-zA-Z]*[uU] +|-[uU]|--(?:proxy-)?user[ =]+)` +
		`((?:"[^"\n]*"|'[^'\n]*'|[^\s"'\x60])+)`)
	// header follows the name Authorization in a request, in JSON and in code.
	header = regexp.MustCompile(`^(\\?["'\]]*[ \t]*(?:=>?|[:,])[ \t]*\\?["'\[]*` +
		`(?i:basic|bearer) +)([\w.~+/-]+=*)`)
	// otherHeader has another scheme or none, so only its length tells a token from a word.
	otherHeader = regexp.MustCompile(`^((?:\\?["']\]?[ \t]*(?:=>?|[:,])|:)[ \t]*\\?["'\[]*` +
		`(?:[a-zA-Z][\w-]* +)?)([\w.~+/:-]{12,}=*)`)
	headerName = regexp.MustCompile(`(?i)(^|-)authorization$`)
	// bearer follows that word where the header's name is missing. No word is so long.
	bearer = regexp.MustCompile(`^( +)([\w.~+/-]{20,}=*)`)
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
	if found == (span{}) {
		found = s.tokenOfOtherHeader(name)
	}
	// A parameter such as token= is no credential, but introduces one.
	value := s.text[found.from:found.to]
	parameter := strings.TrimRight(value, "=:")
	isParameter := parameter != value && isSecretName(parameter)
	if isParameter || inSentence.MatchString(s.ahead(found.from)) {
		return span{}
	}
	return found
}

// tokenOfOtherHeader leaves a record, and a topic or a key whose name only ends like the header's.
func (s *scan) tokenOfOtherHeader(name span) span {
	if !headerName.MatchString(s.text[name.from:name.to]) ||
		aboutRecords.MatchString(s.commandTo(name)) {
		return span{}
	}
	return s.tokenAfter(name, otherHeader)
}

// tokenAfter tells a token by its digits from a long name, such as that of a config.
func (s *scan) tokenAfter(word span, pattern *regexp.Regexp) span {
	found := group(word.to, pattern.FindStringSubmatch(s.text[word.to:]))
	if !strings.ContainsAny(s.text[found.from:found.to], "0123456789") {
		return span{}
	}
	return found
}
