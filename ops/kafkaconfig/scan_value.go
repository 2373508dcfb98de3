package kafkaconfig

import (
	"math"
	"regexp"
	"strconv"
	"strings"
)

// The pieces of a value that is not in quotes.
const (
	// unitPattern also has words that no field takes, so that their number is not read alone.
	unitPattern = `(?i: ?(?:milli\w+|ms|sec(?:ond)?s?|min(?:ute)?s?|hours?|hrs?|days?|weeks?|` +
		`months?|years?|[kmgt]i?b|\w*bytes|[smhd]|thousand|мс|сек\pL*|мин|минут\pL*|час\pL*|` +
		`ч|день|дн\pL*|сут\pL*|недел\pL*|месяц\pL*|год\pL*|лет|[кмгт]и?б|\pL*байт\pL*|тыс\pL*|млн))`
	numberPattern  = `-?\d+(?:[.,_]\d+|[ ']\d{3}\b)*(?:[eE]\+?\d+)?`
	operandPattern = `-?[\pL\w$%@](?:[\pL\w$%-]|\.\w|\((?:[^()]|\([^()]*\))*\)|\[[^\]]*\])*`
	policyPattern  = `(?:compact|delete)(?:(?:, ?| and | и )(?:compact|delete))?`
	// endPattern keeps a value from ending within a word or a dotted name.
	endPattern = `\.?(?:$|[^\pL\w.%])`
)

var (
	quotedValue = regexp.MustCompile("^(?:\"([^\"]*)\"|'([^']*)'|`([^`]*)`|" +
		`\*\*([^*]+)\*\*|\[([^\]]*)\])`)
	bareValue = regexp.MustCompile(`^(\$\{[^{}]*\}|` + policyPattern + `|` +
		numberPattern + unitPattern + `(?: \d+` + unitPattern + `)*|` +
		`(?:` + numberPattern + `|` + operandPattern + `)(?: ?\* ?` + operandPattern + `)*)` +
		endPattern)
	// expressionRest matches the rest of an expression that Highwater does not evaluate.
	expressionRest = regexp.MustCompile(`^(?: ?[*/+] ?[\w"'($]| [-x×] \d| ?(?:<<|&&|\|\|)|` +
		` \? .* : | if .* else |\$|\.[a-z]\w*\()`)
	// plainValue matches what is a value even in a sentence.
	plainValue = regexp.MustCompile(`(?i)^(-?\d.*|true|false|all|earliest|latest|none|` +
		`rebootstrap|gzip|snappy|lz4|zstd|read_(un)?committed|[\w.]*ReplicationPolicy|` +
		policyPattern + `)$`)

	fallback   = regexp.MustCompile(`^\$\{[\w.-]+:[-=]?([^{}:?][^{}:]*)\}$`)
	conversion = regexp.MustCompile(`^(?:\w+\.(?:toString|valueOf)|str|strconv\.Itoa)\((.*)\)$|` +
		`\.[tT]oString(?:\(\))?$`)
	conjunctions  = strings.NewReplacer(" and ", ",", " и ", ",")
	className     = regexp.MustCompile(`(\.class\.getName\(\)|\.class|::class\.java)$`)
	codeConstants = strings.NewReplacer("Boolean.", "", "TopicConfig.CLEANUP_POLICY_COMPACT",
		"compact", "TopicConfig.CLEANUP_POLICY_DELETE", "delete", "Integer.MAX_VALUE", "2147483647",
		"Int.MAX_VALUE", "2147483647", "Long.MAX_VALUE", "9223372036854775807",
		"int.MaxValue", "2147483647", "time.Millisecond", "1", "time.Second", "1000",
		"time.Minute", "60000")
)

// take reads the value with which a text starts. If it cannot tell where that ends, the value is
// the whole text, which no field takes.
func (m *mention) take(text string) {
	text = strings.TrimLeft(text, " \t")
	m.written = text
	value, end := text, len(text)
	if at := quotedValue.FindStringSubmatchIndex(text); at != nil {
		value = string(quotedValue.ExpandString(nil, "$1$2$3$4$5", text, at))
		end = at[1]
		m.written = value
	} else if at := bareValue.FindStringSubmatchIndex(text); at != nil {
		value, end = text[:at[3]], at[3]
	}
	if expressionRest.MatchString(text[end:]) {
		value = text
	}
	m.evaluate(value)
}

// evaluate works out defaults of variables, constants, conversions and products.
func (m *mention) evaluate(text string) {
	// The default of ${A:-1} is -1 for Spring, but 1 for a shell.
	isAmbiguous := strings.HasSuffix(text, ":-1}") && !m.isVariable
	if variable := fallback.FindStringSubmatch(text); variable != nil && !isAmbiguous {
		text = variable[1]
		m.isFallback = true
	}
	text = className.ReplaceAllString(conversion.ReplaceAllString(text, "$1"), "")
	text = strings.TrimSpace(codeConstants.Replace(text))
	m.value = exactInteger(product(conjunctions.Replace(text)))
}

// product multiplies whole numbers as code writes them, and leaves other text as it is.
func product(text string) string {
	result := int64(1)
	for factor := range strings.SplitSeq(strings.ReplaceAll(text, "_", ""), "*") {
		n, err := strconv.ParseInt(strings.TrimSuffix(strings.TrimSpace(factor), "L"), 10, 64)
		if err == nil && !strings.Contains(text, "*") {
			return strconv.FormatInt(n, 10)
		}
		if err != nil || n < 0 || n > 0 && result > math.MaxInt64/n {
			return text
		}
		result *= n
	}
	return strconv.FormatInt(result, 10)
}
