package secret

import (
	"regexp"
	"strings"
)

var (
	// separator is what follows a name in our lines, in properties, JSON, YAML and code, and where
	// the name is itself a value, as in the variables of a Kubernetes manifest.
	separator = regexp.MustCompile(`^(\\?["'\x60\]]*[ \t]*(=>?|:)[ \t]*|" +(to|->) +|` +
		`["']?,?[ \t]*\n?[ \t]*"?\bvalue"?[:=][ \t]*)`)
	// nextArgument is the comma of props.put(NAME, "value").
	nextArgument = regexp.MustCompile(`^["']?[ \t]*,\s*["']`)
	// afterFlag is the space of --password VALUE.
	afterFlag = regexp.MustCompile(`^( +)[^\s\\-]`)
	// beforeLastWord is the space that a file of properties may have in place of a sign.
	beforeLastWord = regexp.MustCompile(`^([ \t]+)[^\s=:]\S*(\n|$)`)
	// beforeOwnLine leads to a value under its name. A key or a list there is no value.
	beforeOwnLine = regexp.MustCompile(
		`^(\n[ \t]+)("[^"\n]*(?:",?)?|'[^'\n]*'?|[^\s:#-][^\s:]*)(\n|$)`)
	// leftEmpty is a command's setting without a value, and the next one.
	leftEmpty = regexp.MustCompile(`^= +[\w.>-]+=[^\s=]`)
	// partition follows a topic in the arguments of Kafka's tools, as in auth-token:0,1.
	partition = regexp.MustCompile(`^:\d{1,4}\b`)
	// lineStart is what may stand before the name of a setting that has a line to itself.
	lineStart = regexp.MustCompile(`^[\s#>"'-]*(export |ENV )?$`)
)

// valueOf is empty if a name is only a word of a sentence, or a topic's.
func (s *scan) valueOf(name span, ahead string) span {
	word, before := s.text[name.from:name.to], s.lineTo(name)
	v := value{text: s.text, isAlone: lineStart.MatchString(before),
		isJAAS:    endsWith(word, "jaas.config"),
		isInTag:   strings.LastIndexByte(before, '<') > strings.LastIndexByte(before, '>'),
		isInQuery: strings.HasSuffix(before, "?") || strings.HasSuffix(before, "&")}
	isConfig := ofKafka.MatchString(word)
	isQualified := strings.ContainsAny(word, "._-")
	isArgument := strings.HasSuffix(before, `("`) || strings.HasSuffix(word, "_CONFIG") ||
		isQualified && strings.HasSuffix(strings.TrimRight(before, `'`), "(") ||
		isConfig && strings.HasSuffix(before, `"`)
	if comma := nextArgument.FindString(ahead); comma != "" && isArgument &&
		!separator.MatchString(ahead) {
		return v.at(name.to + len(comma) - len(`"`))
	}
	between := separator.FindString(ahead)
	isKey := v.isAlone || isQualified || strings.Contains(before, "{")
	switch {
	case between == "" && word[0] == '-':
		return v.after(name.to, afterFlag.FindStringSubmatch(ahead))
	case between == "" && v.isAlone && isConfig:
		return v.after(name.to, beforeLastWord.FindStringSubmatch(ahead))
	case between == "", between[0] == ':' && !isKey,
		!v.isAlone && (leftEmpty.MatchString(ahead) || !isConfig && partition.MatchString(ahead)):
		return span{}
	}
	start, rest := name.to+len(between), ahead[len(between):]
	if v.isAlone && strings.HasSuffix(between, ":") && strings.HasPrefix(rest, "\n") {
		return v.after(start, beforeOwnLine.FindStringSubmatch(rest))
	}
	return v.at(start)
}

// after measures the value that follows the first group of a match at an index, if there is one.
func (v value) after(index int, match []string) span {
	if match == nil {
		return span{}
	}
	return v.at(index + len(match[1]))
}
