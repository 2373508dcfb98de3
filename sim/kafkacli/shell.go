package kafkacli

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"highwater/sim/line"
)

// closers are the quotes with what ends them. Web pages turn straight quotes into curly ones.
var closers = map[rune]rune{'\'': '\'', '"': '"', '“': '”', '‘': '’'}

// shellWords splits a command as a shell does, without expanding anything. On an error it also
// returns the words so far.
func shellWords(text string) (words []string, err error) {
	rest, continued := []rune(text), false
	for len(rest) > 0 {
		alone := len(rest) == 1 || unicode.IsSpace(rest[1])
		switch c := rest[0]; {
		case unicode.IsSpace(c), c == '\ufeff':
			rest = rest[1:]
		case alone && strings.ContainsRune("\\^`", c): // text fields make newlines spaces
			rest, continued = rest[1:], true
		case alone && c == '>' && continued: // the prompt of a continuation line
			rest, continued = rest[1:], false
		case c == '#', c == ';' && strings.TrimSpace(string(rest[1:])) == "":
			return words, nil
		case strings.ContainsRune("|&;<>", c):
			return words, &line.Error{Key: line.ErrShell, Got: string(c)}
		default:
			var word string
			word, rest, err = shellWord(rest)
			if err != nil {
				return words, err
			}
			words, continued = append(words, word), false
		}
	}
	return words, nil
}

// shellWord reads one word. A backslash stays before a letter or digit, as in a Windows path.
func shellWord(text []rune) (word string, rest []rune, err error) {
	var out []rune
	var quote rune
	for ; len(text) > 0; text = text[1:] {
		c, next := text[0], ' '
		if len(text) > 1 {
			next = text[1]
		}
		switch {
		case quote != 0 && c == closers[quote]:
			quote = 0
		case c == '\\' && quote == '"' && strings.ContainsRune(`"\$`, next),
			c == '\\' && quote == 0 && (unicode.IsPunct(next) || unicode.IsSymbol(next)):
			out, text = append(out, next), text[1:]
		case quote != 0:
			out = append(out, c)
		case closers[c] != 0:
			quote = c
		case unicode.IsSpace(c), strings.ContainsRune("|&;<>", c),
			c == '\\' && unicode.IsSpace(next):
			return string(out), text, nil
		default:
			out = append(out, c)
		}
	}
	if quote != 0 {
		return "", nil, &line.Error{Key: line.ErrUnclosed, Got: string(quote)}
	}
	return string(out), nil, nil
}

// wrappers run the tool that follows their own arguments.
var wrappers = []string{"sudo", "winpty", "docker", "docker-compose", "podman", "kubectl", "oc",
	"sh", "bash"}

// programName drops the directory and the extension of a script.
func programName(word string) string {
	name := word[strings.LastIndexAny(word, `/\`)+1:]
	return strings.TrimSuffix(strings.TrimSuffix(name, ".sh"), ".bat")
}

// isScriptOption reports whether a shell runs the word after this one: -c, or such as -lc.
func isScriptOption(word string) bool {
	return strings.HasPrefix(word, "-") && !strings.HasPrefix(word, "--") &&
		strings.HasSuffix(word, "c")
}

// scriptInvocation finds the tool in the script of `sh -c SCRIPT`, where rest follows the script.
func scriptInvocation(script string, rest []string) (name string, args []string, err error) {
	name, args, err = invocation(script)
	if name == "" { // other commands come first
		for word := range strings.FieldsSeq(script) {
			if isKnownTool(programName(word)) {
				return programName(word), nil, &line.Error{Key: line.ErrShell, Got: script}
			}
		}
	}
	if name != "" && err == nil && len(rest) > 0 {
		err = &line.Error{Key: line.ErrExtra, Got: rest[0]}
	}
	return name, args, err
}

// invocation finds the tool's name and arguments. The name is "" if the text starts no tool.
func invocation(text string) (name string, args []string, err error) {
	if !strings.Contains(text, "kafka-") {
		return "", nil, nil
	}
	first, _, _ := strings.Cut(strings.TrimSpace(text), " ")
	if _, isVerb := line.Find(first); isVerb || first == "do" || strings.HasPrefix(first, "#") {
		return "", nil, nil
	}
	words, err := shellWords(withoutPrompt(text))
	for i, word := range words {
		if i > 0 && isScriptOption(words[i-1]) && strings.ContainsFunc(word, unicode.IsSpace) {
			name, args, scriptErr := scriptInvocation(word, words[i+1:])
			return name, args, cmp.Or(scriptErr, err)
		}
		// After a wrapper, a container may well be called kafka-1.
		name = programName(word)
		if isKnownTool(name) || i == 0 && strings.HasPrefix(name, "kafka-") {
			return name, words[i+1:], err
		}
		if !slices.Contains(wrappers, programName(words[0])) {
			break
		}
	}
	return "", nil, nil
}

// withoutPrompt drops a prompt such as "$ ", "[me@host kafka]$ " or "C:\kafka>".
func withoutPrompt(text string) string {
	head := text
	for _, end := range append(Tools(), " --") {
		head, _, _ = strings.Cut(head, end)
	}
	for i := 0; i < len(head) && i+1 < len(text); i++ {
		if text[i] == '>' || strings.IndexByte("$#%", text[i]) >= 0 && text[i+1] == ' ' {
			return text[i+1:]
		}
	}
	return text
}

// isExpansion reports whether a shell would have replaced a part of a value.
func isExpansion(value string) bool {
	_, rest, _ := strings.Cut(value, "$")
	return rest != "" && (unicode.IsLetter(rune(rest[0])) || strings.IndexByte("{(_", rest[0]) >= 0)
}
