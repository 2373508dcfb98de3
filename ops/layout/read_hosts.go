package layout

import (
	"slices"
	"strings"
	"unicode"
)

// withoutHost removes the host name that a parallel shell puts before each line: "node-a: " (pdsh,
// clush, pssh -P), "[node-a] " (kubectl logs --prefix) or "[node-a] out: " (Fabric).
func withoutHost(text string) string {
	end := strings.IndexFunc(text, unicode.IsSpace)
	if end < 0 {
		end = len(text)
	}
	label, rest := text[:end], strings.TrimSpace(text[end:])
	if host, ok := strings.CutSuffix(label, ":"); ok && isHost(host) && !isLogNoise(label) {
		return rest
	}
	host, opened := strings.CutPrefix(label, "[")
	host, closed := strings.CutSuffix(host, "]")
	if opened && closed && isHost(host) && !isLogNoise(label) {
		return strings.TrimSpace(strings.TrimPrefix(rest, "out:"))
	}
	return text
}

// isHost tells a host's name or address from the other words that start a line: a number, an
// exception, and a field such as Topic or LeaderId.
func isHost(name string) bool {
	illegal := func(r rune) bool { return illegalInName(r) && !strings.ContainsRune("@:/", r) }
	if strings.Trim(name, "0123456789") == "" || strings.ContainsFunc(name, illegal) {
		return false
	}
	isField := unicode.IsUpper(rune(name[0])) && name != strings.ToUpper(name) &&
		strings.TrimFunc(name, unicode.IsLetter) == ""
	return !isField && !strings.HasSuffix(name, "Exception")
}

// hostHeading recognises the line that pssh or Ansible prints above a host's output:
// "[1] 10:15:04 [SUCCESS] node-a" or "node-a | CHANGED | rc=0 >>".
func hostHeading(text string) (recognised, failed bool) {
	const psshWords, ansibleWords = 4, 6
	if !strings.HasPrefix(text, "[") && !strings.HasSuffix(text, ">>") {
		return false, false
	}
	words := strings.Fields(text)
	switch {
	case len(words) >= psshWords && slices.Contains([]string{"[SUCCESS]", "[FAILURE]"}, words[2]):
		return true, words[2] == "[FAILURE]"
	case len(words) == ansibleWords && words[1] == "|" && strings.HasPrefix(words[4], "rc="):
		return true, words[4] != "rc=0"
	}
	return false, false
}
