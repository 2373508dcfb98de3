package secret

import (
	"regexp"
	"strings"
)

// content is an element's text without the space around it. The closing tag tells it from a
// placeholder such as <password>, and a backtick from a sentence about the two tags.
const content = `(<!\[CDATA\[(?:[^<]|<[^!])*?\]\]>|[^\s<\x60](?:[^<]*[^\s<])?)\s*</`

var (
	// beforeTag and beforeAttribute are the two places of a name in an opening tag.
	beforeTag       = regexp.MustCompile(`<(\w+:)?$`)
	beforeAttribute = regexp.MustCompile(`<[^<>]* (name|key)=["']$`)

	afterTag       = regexp.MustCompile(`^((?:\s[^<>]*[^<>/])?>\s*)` + content)
	afterAttribute = regexp.MustCompile(`^(["'](?:[^<>]*[^<>/])?>\s*(?:<value>\s*)?)` + content)
	// afterElement is for a name that is itself an element's text, as in Hadoop's files.
	afterElement = regexp.MustCompile(`^(</(?:name|key)>\s*<value>\s*)` + content)
)

// contentOf is empty unless a secret's name stands in XML, and an element has its value.
func (s *scan) contentOf(name span) span {
	before, ahead := s.lineTo(name), s.ahead(name.to)
	open := strings.LastIndexByte(before, '<')
	switch {
	case open < 0:
		return span{}
	case beforeTag.MatchString(before[open:]):
		found := group(name.to, afterTag.FindStringSubmatch(s.text[name.to:]))
		closing, _, _ := strings.Cut(s.ahead(found.to), ">")
		if !strings.HasSuffix(closing, s.text[name.from:name.to]) {
			return span{}
		}
		return found
	case beforeAttribute.MatchString(before[open:]):
		return group(name.to, afterAttribute.FindStringSubmatch(ahead))
	}
	return group(name.to, afterElement.FindStringSubmatch(ahead))
}
