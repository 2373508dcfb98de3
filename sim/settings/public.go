package settings

import (
	"regexp"
	"strings"
	"sync"
)

// private finds Kafka's settings that hold a credential, or a free text that may.
var private = regexp.MustCompile(`(password|passphrase|secret|\.key|\.pem|\.chain|certificates|` +
	`\.config|\.cmd|\.extensions|username)$`)

var public = sync.OnceValue(func() map[string]bool {
	set := map[string]bool{"print.key": true, "parse.key": true, "key.separator": true} // of tools
	for row := range strings.Lines(names) {
		_, rest, _ := strings.Cut(row, " ")
		for name := range strings.FieldsSeq(rest) {
			set[name] = !private.MatchString(name)
		}
	}
	return set
})

// IsPublic reports whether a name ends in one of Kafka's settings whose value is no secret. The
// prefix is that of a listener, a cluster, a container's variable or a framework.
func IsPublic(name string) bool {
	for found := true; found; _, name, found = strings.Cut(name, ".") {
		if isPublic, isKnown := public()[name]; isKnown {
			return isPublic
		}
	}
	return false
}
