package secret

import (
	"regexp"
	"strings"
)

var (
	// margin is what a comment or a quotation puts before each line of a paste.
	margin = regexp.MustCompile(`^(\s*(#+|>|//))*`)
	// opensBlock ends a line whose indented lines belong to a document or to code.
	opensBlock = regexp.MustCompile(`[{(\[=,]$|^[\s-]*["']?\p{Ll}[\w./-]*["']?:$|^\s*<\w[^/]*>$`)
	// opensText is a value that goes on: a block of YAML, or up to the mark in a group.
	opensText = regexp.MustCompile(
		`^(?:[|>][+\d-]*|("""|'''|\x60|["'])[^"'\x60]*|<<-?["']?(\w+)["']?)$`)
	// loneValue is an item of a list, or a value under its name.
	loneValue = regexp.MustCompile(`^(\s*(?:- +)?)["']?([^\s{}()\[\]<]\S*?[^\s:{(\[])["']?,?$`)
	sentence  = regexp.MustCompile(`(^|\s)\pL+,? \pL+,? \pL+`)
)

// Harmless reports whether the caller knows a setting, and that its value is no secret. It gets
// the name in lower case, with dots between the words.
type Harmless func(name string) bool

// paste is a walk over lines of unknown syntax. It remembers what the lines above say about the
// next one, because a name such as "value" is a setting only among others.
type paste struct {
	harmless Harmless
	// isCommand limits the walk to what cannot be a topic's, a client's or a group's name.
	isCommand bool
	// block is the indentation of the line that has opened a document, or -1.
	block int
	// followsConfig and isConfig say that the line above and this one begin with a setting.
	followsConfig, isConfig bool
	// inBlock, isCode and isLogin say that this line is in a document, has had a bracket, and has
	// had a word of authentication. followsKey says that the line above was key material.
	inBlock, isCode, isLogin, followsKey bool
	// handlesCredential says that one has been named since the last sentence or empty line.
	isSentence, handlesCredential bool
	// addressEnd is where the last URL of this line ends.
	addressEnd int
	// owner is the last name, whose value may stand on the next lines.
	owner string
	// named is the last value of "name", for a "value" that follows it.
	named string
	// A hidden value goes on up to its closer, or else while lines are deeper than textIndent.
	closer     string
	textIndent int
	goesOn     bool
}

// RemoveFromPaste is Remove for comments, and for lines that nobody has understood. It also hides
// key material, and the value of every setting that is not known to be harmless. Records and
// sentences stay, and so does each line's margin.
func RemoveFromPaste(text string, harmless Harmless) string {
	lines := strings.Split(text, "\n")
	margins := make([]string, len(lines))
	for i, line := range lines {
		margins[i] = margin.FindString(line)
		lines[i] = line[len(margins[i]):]
	}
	p := paste{harmless: harmless, block: -1}
	for i, line := range strings.Split(Remove(strings.Join(lines, "\n")), "\n") {
		lines[i] = Remove(margins[i] + p.line(line))
	}
	return strings.Join(lines, "\n")
}

// RemoveFromArguments is Remove for the arguments of a command. It also hides the value of every
// name that looks like a config's, and is not known to be harmless.
func RemoveFromArguments(text string, harmless Harmless) string {
	if !strings.ContainsAny(text, "=:-<") {
		return text
	}
	p := paste{harmless: harmless, isCommand: true}
	return p.withoutValues(Remove(text))
}

func (p *paste) line(line string) string {
	body := strings.TrimSpace(line)
	indent := strings.Index(line, body)
	if hidden, isText := p.continued(line, indent); isText {
		return hidden
	}
	p.followsConfig, p.isConfig = p.isConfig, false
	p.inBlock = p.block >= 0 &&
		(indent > p.block || indent == p.block && strings.HasPrefix(body, "- "))
	if body != "" && !p.inBlock {
		p.block, p.owner = -1, ""
	}
	value := loneValue.FindStringSubmatch(line)
	if (p.inBlock || p.followsKey) && value != nil &&
		!strings.ContainsAny(strings.TrimRight(body, "="), "=:") && !p.keeps(p.owner, value[2]) {
		return value[1] + Hidden
	}
	p.textIndent = indent
	p.isSentence = sentence.MatchString(line)
	namesCredential := credential.MatchString(dotted(line))
	p.handlesCredential = (namesCredential || p.handlesCredential && body != "") && !p.isSentence
	clean := line
	if namesCredential || !p.isSentence || strings.ContainsAny(line, `=:"'<-`) {
		clean = p.withoutValues(line)
	}
	clean = p.withoutKeyMaterial(clean)
	p.followsKey = strings.TrimSpace(clean) == Hidden
	if p.block < 0 && (p.isConfig || opensBlock.MatchString(line) && !p.isSentence) {
		p.block = indent
	}
	return clean
}

// continued hides a further line of a hidden value.
func (p *paste) continued(line string, indent int) (hidden string, isText bool) {
	body := strings.TrimSpace(line)
	switch {
	case !p.goesOn:
		return "", false
	case p.closer == `\`:
		p.goesOn = strings.HasSuffix(body, `\`)
	case p.closer != "":
		p.goesOn = !strings.Contains(body, p.closer)
	case body != "" && indent <= p.textIndent:
		p.goesOn = false
		return "", false
	}
	switch {
	case isBlank(body), body == p.closer:
		return line, true
	case p.closer == `\` && p.goesOn:
		return line[:indent] + Hidden + ` \`, true
	case p.closer != `\` && !p.goesOn:
		return line[:indent] + Hidden + p.closer, true
	}
	return line[:indent] + Hidden, true
}

// keeps is the rule for a setting.
func (p *paste) keeps(name, value string) bool {
	words := dotted(name)
	return p.harmless(words) || !suggestsCredential(name) &&
		(descriptive.MatchString(words) || numberOrSwitch.MatchString(value))
}
