package kafkaconfig

import (
	"cmp"
	"regexp"
	"strings"
)

// The limits of what is looked at around a name, in bytes.
const (
	longestName  = 200
	longestValue = 400
	longestLead  = 60
)

// closers may stand between a name and its sign.
const closers = "^[\"'`*\\]]*"

var (
	// nameToken also matches a ${VARIABLE}, so that no name is found inside one.
	nameToken = regexp.MustCompile(`\$\{[^{}]*\}|(?:--)?(?:[\w-]+->[\w-]+\.)?` +
		`[A-Za-z](?:[\w.-]*\w)?(?:\[[\w.-]+\])?`)
	assignSign   = regexp.MustCompile(closers + `[ \t]*(?:=>|->|:=|=|:)(?:\*\* )?`)
	argumentSign = regexp.MustCompile(`^["']?(?: *,| to )`)
	optionSign   = regexp.MustCompile(`^[ \t]+`)
	// wordSign is the words or the cell's border between a name and its value, or only a space.
	wordSign = regexp.MustCompile(closers + `(?i)[ \t]*(?:[|(–—]|- )?[ \t]*(?:(?:is|are|was|` +
		`set|configured|currently|now|equals?|to|with|as|at|of|у нас|рав\pL+|стоит|` +
		`(?:установ|выстав)\pL+|в|на)[ \t]+)*`)

	constantName = regexp.MustCompile(`^(?:\w+\.)*?(?:(\w+)\.)?` +
		`([A-Z_]+_CONFIG|MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION)$`)
	variableName = regexp.MustCompile(`^[A-Z][A-Z\d]*(_+[A-Z\d]+)+$`)
	// distinctName matches what is no ordinary word, and so names a setting even without a value.
	distinctName = regexp.MustCompile(`[._]|[a-z][A-Z]|(?i)^acks$`)

	// These match the text before a name.
	receiver = regexp.MustCompile(`(\w+)(?:\.\w+\(|\[)\s*["']?$`)
	lookup   = regexp.MustCompile(`(?i)(get|env)\w*[(\[]\s*["']$`)
	sentence = regexp.MustCompile("(^|[ \t])\\pL+[,:.?]? +\\pL+[,:]? +[\"'`*(]*$|" +
		"^\\p{Lu}\\p{Ll}* +[\"'`*(]*$|`$")
	role = regexp.MustCompile(`(?i)producer|consumer|admin`)

	dumpHeader = regexp.MustCompile(`(\w+)Config values:`)
	dumpRow    = regexp.MustCompile(`^\s*([\w.]+ =.*)?$`)
	roleOption = regexp.MustCompile(`--(producer|consumer)-prop`)
	// unknownUnit matches a property's value that has one word after its number.
	unknownUnit = regexp.MustCompile(`^\d+ \pL+$`)
	jaasStart   = regexp.MustCompile(`^\s*[\w.>-]*jaas\.config\s*=`)
	// lineComment also matches the other sources of a value, which kafka-configs lists after it.
	lineComment = regexp.MustCompile(`[ \t]#(\D.*|$)|[ \t;,]//.*| synonyms=.*|/\*.*?\*/`)
	openCall    = regexp.MustCompile(`(\(|\((["'][\w.]+["']|[\w.]*[A-Z_]{4}) *,|=)\s*$`)
	spacedName  = regexp.MustCompile(`(?i)replication factor|фактор\pL* репликации`)
	javaOption  = regexp.MustCompile(`(^|[ "'=])-D([a-z])`)
	// respelling turns escaped quotes, XML and Spring's builders into what the rest reads.
	respelling = strings.NewReplacer(`\"`, `"`, `" value="`, `"="`,
		".compact()", " cleanup.policy=compact ",
		".replicas(", " replication.factor=", "setAckMode(", " ack-mode=")
)

func dotted(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", ".")) }

// newMention spells a constant or a variable as Kafka does. A variable is in no section.
func newMention(section, name string, line int) mention {
	m := mention{section: section, name: name, line: line}
	if constant := constantName.FindStringSubmatch(name); constant != nil {
		m.section = cmp.Or(roleSection(constant[1]), section)
		m.name = dotted(strings.TrimSuffix(constant[2], "_CONFIG"))
	} else if variableName.MatchString(name) {
		m.section = ""
		m.name = dotted(name)
		m.isVariable = true
	}
	return m
}

// roleSection is the section for a class or a variable such as consumerProps, or "".
func roleSection(owner string) string {
	if name := role.FindString(owner); name != "" {
		return strings.ToLower(name) + "."
	}
	return ""
}

// readLines lists the names in properties, commands, logs, code and prose.
func (s *scanner) readLines(text string, linesBefore int, outer string) {
	lines := strings.Split(text, "\n")
	section := outer
	for i := 0; i < len(lines); {
		line, length := statementAt(lines[i:])
		if header := dumpHeader.FindStringSubmatch(line); header != nil {
			section = cmp.Or(roleSection(header[1]), brokerSection)
		} else if !dumpRow.MatchString(line) {
			section = outer
		}
		line = spacedName.ReplaceAllString(respelling.Replace(line), "replication.factor")
		line = javaOption.ReplaceAllString(line, "$1 $2")
		s.readLine(line, linesBefore+i+1, cmp.Or(roleSection(roleOption.FindString(line)), section))
		i += length
	}
}

// brokerSection holds what a log lists for anything but a client.
const brokerSection = "broker."

// statementAt joins the first line with those that continue it, and removes their comments.
func statementAt(lines []string) (statement string, length int) {
	var joined strings.Builder
	for goesOn := true; goesOn && length < len(lines); length++ {
		line := strings.TrimSpace(lineComment.ReplaceAllString(lines[length], ""))
		nextMayContinue := length+1 < len(lines) && !strings.Contains(lines[length+1], "=")
		// A value that is left empty is not continued by the next setting.
		isWrapped := nextMayContinue && openCall.MatchString(line) &&
			(!strings.HasSuffix(line, "=") || strings.HasPrefix(lines[length+1], "  "))
		goesOn = isWrapped || continues(line)
		if length == 0 || !jaasStart.MatchString(lines[0]) { // its options are no settings
			joined.WriteString(strings.TrimSuffix(line, `\`))
		}
	}
	return joined.String(), length
}

func (s *scanner) readLine(line string, number int, section string) {
	for _, at := range nameToken.FindAllStringIndex(line, -1) {
		token := line[at[0]:at[1]]
		if token[0] == '$' || len(token) > longestName {
			continue
		}
		before := line[max(at[0]-longestLead, 0):at[0]]
		after := line[at[1]:min(at[1]+longestValue, len(line))]
		m := newMention(section, keyBrackets.Replace(strings.TrimPrefix(token, "--")), number)
		if call := receiver.FindStringSubmatch(before); call != nil && m.section == section {
			m.section = cmp.Or(roleSection(call[1]), section)
		}
		if m.readValue(before, token, after) {
			s.mentions = append(s.mentions, m)
		}
	}
}

// readValue finds the form and the value, and reports whether the token may name a setting.
func (m *mention) readValue(before, token, after string) bool {
	isQuoted := strings.HasSuffix(before, `"`) || strings.HasSuffix(before, "'")
	isKey := isQuoted && strings.IndexAny(after, `"'`) == 0 || constantName.MatchString(token)
	sign := assignSign.FindString(after)
	if sign == "" && isKey {
		sign = argumentSign.FindString(after)
	} else if sign == "" && strings.HasPrefix(token, "--") {
		sign = optionSign.FindString(after)
	}
	switch {
	case isKey && lookup.MatchString(before): // what follows is only a default
		m.form = formNamed
	case sign != "":
		if sentence.MatchString(before) {
			m.form = formProse
		}
		m.take(after[len(sign):])
		if before == "" && unknownUnit.MatchString(m.written) {
			m.value = m.written
		}
	default:
		sign = wordSign.FindString(after)
		if before == "" && strings.IndexAny(after, ",;") == 0 { // a row of a spreadsheet
			sign = after[:1]
		}
		m.take(after[len(sign):])
		isPlain := plainValue.MatchString(m.value)
		isProperty := before == "" && strings.TrimSpace(after) == m.value &&
			(isPlain || strings.Contains(token, "."))
		if sign == "" || !isPlain && !isProperty || m.value == "" {
			m.form = formNamed
			m.value = ""
			isMarked := strings.HasSuffix(before, "`") || strings.HasSuffix(before, "**")
			return isKey || isMarked || distinctName.MatchString(token)
		}
		if !isProperty {
			m.form = formProse
		}
	}
	return true
}
