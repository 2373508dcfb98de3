package secret

import (
	"cmp"
	"regexp"
	"strings"
)

var (
	// nameOrString starts a name, or a string that stands as an argument or an item does.
	nameOrString = regexp.MustCompile(`[\pL\d_](->|[\pL\d_.-])*|(^|[(\[{,+< ])\s*["']`)
	// sign follows a name in properties, YAML, JSON, XML, code, a table or a list of flags.
	sign = regexp.MustCompile(
		`^(\\?["'\x60]?\]?)(?:[ \t]*(:=|=>|=|:|>|,|\|)[ \t]*|[ \t]+(?:is +)?)`)
	// beforeFirst is what may stand before the first name of a line.
	beforeFirst = regexp.MustCompile(`^[\s"'*$:!;-]*((export|ENV|ARG|set|va[rl]|let|const) +)?$`)
	// structure is a value with names or strings of its own, which are judged one by one.
	structure = regexp.MustCompile(`^[\w.& ]*([({\[][\w.&:= ]*)+["']|^[\w.& ]*[({\[]+$`)
	// notAValue is the next setting, the next flag or the rest of an address.
	notAValue = regexp.MustCompile(`^([\w.-]+=[^\s=]|-)`)
	nextName  = regexp.MustCompile(`[\s,;&]([\pL_][\w.>-]*)=|\s#\s`)
	// ofConfig is how only the name of a config is spelt, and ofField how a record's field is too.
	ofConfig = regexp.MustCompile(`[\pL\d]\.\pL|^[A-Z\d]+_[A-Z\d_]+$`)
	ofField  = regexp.MustCompile(`\pL_\pL|\p{Ll}\p{Lu}`)
	ofLogin  = regexp.MustCompile(`(?i)auth|sasl|scram|plain|login`)
	label    = regexp.MustCompile(`^\p{Lu}[\pL\d-]*$`)
	address  = regexp.MustCompile(`^\S*`)
	hasWords = regexp.MustCompile(`^\S+ +[^\s=#\\]+(\s|$)`)
)

// pair is a name and what follows it. It may be a setting, a record or two words of a sentence.
type pair struct {
	name, sign string
	// rest starts at the value, and word is that value without its quotes, or its first word.
	rest, word                              string
	isFirst, isFlag, isQuotedName, isQuoted bool
}

// A line may have thousands of names, so each looks only so far ahead, and back for its margin.
const windowMax, indentMax = 200, 100

func within(text string) string { return text[:min(len(text), windowMax)] }

// withoutValues hides the values of one line's settings, and the strings of its code.
func (p *paste) withoutValues(line string) string {
	var clean strings.Builder
	p.isCode, p.isLogin, p.addressEnd = p.inBlock, false, 0
	for at, copied := 0, 0; ; {
		found := nameOrString.FindStringIndex(line[at:])
		if found == nil {
			return clean.String() + line[copied:]
		}
		from, to := at+found[0], at+found[1]
		p.isCode = p.isCode || strings.ContainsAny(line[max(at-1, 0):to], "([{")
		word, value := line[from:to], span{}
		switch isArgument := from == 0 || p.isCode && strings.IndexAny(word, "([{,+<") == 0; {
		case !strings.ContainsAny(word, `"'`):
			p.isLogin = p.isLogin || ofLogin.MatchString(word) || suggestsCredential(word)
			if from >= p.addressEnd && strings.HasPrefix(line[to:], "://") {
				p.addressEnd = to + len(address.FindString(line[to:]))
			}
			value = p.valueAfter(line, span{from: from, to: to})
		case !p.isCommand && (isArgument || p.handlesCredential && word[0] == ' '):
			value = p.stringAt(line, to-1)
		}
		if value.to > value.from {
			clean.WriteString(line[copied:value.from] + Hidden +
				lineBreaksOf(line[value.from:value.to]))
			copied = value.to
		}
		at = max(to, value.to)
	}
}

// stringAt is the place of a string that no name introduces, if it may be a secret.
func (p *paste) stringAt(line string, quote int) span {
	ahead := line[quote:min(len(line), quote+8*reach)]
	end := closingQuote(ahead, 1)
	name, _, _ := strings.Cut(ahead[1:end], "=")
	isName := ofConfig.MatchString(name) && isPlain(name) || p.harmless(dotted(name)) ||
		strings.IndexAny(strings.TrimLeft(ahead[end:], `"'] `), ":=") == 0
	if isName || isPlain(name) && !(p.isLogin && p.isCode) && !p.handlesCredential {
		return span{}
	}
	return span{from: quote + 1, to: quote + end}
}

// valueAfter is the place of a name's value, if that is to be hidden.
func (p *paste) valueAfter(line string, name span) span {
	between := sign.FindStringSubmatch(within(line[name.to:]))
	before := line[:name.from]
	if between == nil || between[2] == ">" && !strings.HasSuffix(before, "<") {
		return span{}
	}
	start := name.to + len(between[0])
	x := pair{name: line[name.from:name.to], sign: between[2], rest: line[start:],
		isQuotedName: between[1] != "",
		isFirst:      !p.isCommand && len(before) < indentMax && beforeFirst.MatchString(before),
		isFlag:       strings.HasSuffix(before, " -") || strings.HasSuffix(before, " --")}
	if between[0] == ":" && !x.isFirst && !suggestsCredential(x.name) { // as in host:port
		return span{}
	}
	x.readWord()
	p.owner = x.name
	switch strings.ToLower(x.name) {
	case "name", "key":
		p.named = x.word
	case "value":
		x.name, p.named = cmp.Or(p.named, x.name), ""
	}
	isSetting, mayBeSetting := p.weigh(x)
	if !p.isConfig && name.to < p.addressEnd { // a link has many values that look generated
		isSetting, mayBeSetting = x.sign == "=" && suggestsCredential("query."+x.name), false
	}
	p.isConfig = p.isConfig || x.isFirst && x.sign != "" && (isSetting || p.harmless(x.name))
	isHidden := isSetting || mayBeSetting && !isPlain(x.word) && !strings.HasPrefix(x.word, "http")
	if !isHidden || p.keeps(x.name, x.word) || structure.MatchString(within(x.rest)) ||
		!suggestsCredential(x.name) && aboutRecords.MatchString(within(line[:name.from])) {
		return span{}
	}
	value := p.measure(x)
	if text := opensText.FindStringSubmatch(x.rest); text != nil && !p.isCommand {
		p.goesOn, p.closer = true, text[1]+text[2]
		value = span{from: cmp.Or(len(text[1]), len(x.rest)), to: len(x.rest)}
	} else if strings.HasSuffix(line, `\`) && x.isFirst {
		p.goesOn, p.closer = true, `\`
	}
	return span{from: start + value.from, to: start + value.to}
}

// weigh tells a setting from a record, a label and a sentence. What only may be a setting keeps a
// plain value.
func (p *paste) weigh(x pair) (isSetting, mayBeSetting bool) {
	isCredential, isConfig := suggestsCredential(x.name), ofConfig.MatchString(x.name)
	isSentence := !x.isQuoted && hasWords.MatchString(within(x.rest))
	isCode := p.isCode || p.isConfig
	switch {
	case x.sign == "" && notAValue.MatchString(within(x.rest)), strings.HasPrefix(x.rest, "//"),
		x.name == "key" && strings.Contains(within(x.rest), " value="): // a record
		return false, false
	case p.isCommand:
		return x.sign == "=" && (isConfig || isCredential) || x.isFlag && isCredential, false
	case x.sign == "," && x.isQuotedName && x.isQuoted:
		return isConfig || isCredential, false
	case x.sign == "" || x.sign == "," || x.sign == "|":
		isAlone := x.isFirst && (isConfig || isCredential && p.inBlock) && !isSentence &&
			x.sign == ""
		return isCredential && (x.isFlag || x.isQuoted || isAlone),
			isCredential || x.isFlag || isAlone
	case x.sign == ":" && !x.isQuotedName && !isCode && (!x.isFirst || isSentence):
		return isCredential && (x.isFirst && !label.MatchString(x.name) || p.handlesCredential),
			isCredential && !notAValue.MatchString(within(x.rest)) || isConfig && !isSentence
	case isCredential, isConfig, x.isFirst && p.inBlock, p.isCode && p.isLogin,
		x.sign == ">" && len(x.name) > len("em"): // a shorter tag is HTML's
		return true, true
	case x.sign == ":" && label.MatchString(x.name) && !isCode && !strings.HasSuffix(x.rest, ","):
		return false, false
	case x.isFirst && !isSentence:
		const recordMax = 16
		return ofField.MatchString(x.name) || p.followsConfig ||
			x.sign == "=" && len(x.word) > recordMax, true
	}
	return false, x.isFirst || isCode || x.isQuoted
}

// quoted is the place of the value in a pair's rest, if it has quotes.
func (x *pair) quoted() (value span, isQuoted bool) {
	bare := strings.TrimPrefix(x.rest, `\`)
	if !strings.HasPrefix(bare, `"`) && !strings.HasPrefix(bare, "'") {
		return span{}, false
	}
	quote := len(x.rest) - len(bare)
	return span{from: quote + 1, to: quote + closingQuote(bare, 1)}, true
}

func (x *pair) readWord() {
	if value, isQuoted := x.quoted(); isQuoted {
		x.word, x.isQuoted = x.rest[value.from:value.to], true
		return
	}
	x.word, _, _ = strings.Cut(within(x.rest), " ")
	if x.sign == ">" {
		x.word, _, _ = strings.Cut(x.word, "<")
	} else if next := nextName.FindStringIndex(x.word); next != nil {
		x.word = x.word[:next[0]]
	}
	x.word = strings.TrimRight(x.word, "\"'`,;.)]}")
}

// measure finds the value in a pair's rest. Without quotes it takes all that it can, up to the next
// setting that is known.
func (p *paste) measure(x pair) span {
	if value, isQuoted := x.quoted(); isQuoted {
		return value
	}
	rest := x.rest
	isList := strings.HasPrefix(rest, "(") && strings.Contains(rest, ")")
	switch {
	case x.sign == ">":
		rest, _, _ = strings.Cut(rest, "<")
	case x.isFirst && x.sign != "":
	case isList:
		rest = rest[:strings.Index(rest, ")")+1]
	case strings.ContainsAny(rest, " \t\n"):
		rest = rest[:strings.IndexAny(rest, " \t\n")]
	}
	for _, next := range nextName.FindAllStringSubmatchIndex(within(rest), -1) {
		if next[2] < 0 || p.harmless(dotted(rest[next[2]:next[3]])) {
			rest = rest[:next[0]]
			break
		}
	}
	return span{to: lengthWithin(strings.TrimRight(strings.TrimSuffix(rest, ` \`), " "), isList)}
}
