package pasted

import "strings"

// codeFormats are how Kafka clients print an error code without its name, in lower case.
var codeFormats = []string{"err-{code}?", "kafka*[error {code}]",
	"unexpected error code {code} while", "how did this happen? error code = {code}",
	"kafkajs*unknown error code {code}"}

// codeMarks are parts of those formats and of the labels below, as clients capitalize them.
var codeMarks = []string{"rr-", "code", "Code", "CODE", "[Error", "[error"}

// mayHaveCode is a quick test that most lines fail, including most that say "error".
func mayHaveCode(line string) bool {
	return strings.Contains(line, "rr") && containsAny(line, codeMarks)
}

// errorCode returns the first non-zero protocol error code in a line. Other programs have error
// codes too, so the line must be in a client's format, start with the code, or mention a topic, a
// partition or the Java client's response.
func errorCode(line string) string {
	if !mayHaveCode(line) {
		return ""
	}
	line = strings.ToLower(line)
	for _, format := range codeFormats {
		if values, ok := match(format, line); ok {
			return values[0].Value
		}
	}
	if strings.Contains(line, "exit") || strings.Contains(line, "sql") {
		return "" // a process's exit status or a database's code
	}
	aboutKafka := containsAny(line, []string{"topic", "partition", "clientresponse("})
	for _, label := range []string{"errorcode", "error_code", "error code", "[error"} {
		if !aboutKafka && !strings.HasPrefix(line, label) {
			continue
		}
		for _, rest, ok := strings.Cut(line, label); ok; _, rest, ok = strings.Cut(rest, label) {
			rest = strings.TrimLeft(rest, "=: \"")
			if code := rest[:length("code", rest)]; code != "" && code != "0" {
				return code
			}
		}
	}
	return ""
}
