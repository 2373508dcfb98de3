package links

import (
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app/player"
)

// Report records a problem with a link, as a text key and its arguments.
type Report = func(key string, args ...any)

// HistoryKey is the key under which a link carries a history's text.
const HistoryKey = "history"

// LinesOfKey names the lesson whose moment a link to a history opens as lines.
const LinesOfKey = "of"

// ExampleKey names one of the sandbox's examples, in place of a history's text.
const ExampleKey = "example"

// BothAtKey names the moment on display in a replay with another setting. The key at names the one
// to which closing the replay returns.
const BothAtKey = "both"

// NoControl takes the control from a scene's figure.
const NoControl = "none"

// linkNames are what a link may say; other names belong to the page and are let be.
var linkNames = [...]string{"lesson", "variant", "compare", "j", "at", "lang", "theme", "motion",
	"ui", "speed", "own", "v", "step", "after", "view", "fix", "again", "guess", "route",
	"cure", "from", "to", "show", "hide", "control", player.RenameKey, "partitions",
	"scene", "topic", "move", "moves", "clock", "world", "won", "dare", "tour", "machine",
	"lines", "round", "design", "tries", "by", "accident", "steps", "follow", "whatif", HistoryKey,
	LinesOfKey, ExampleKey, BothAtKey}

// ParamPrefix marks the link keys that set a lesson parameter: set.late=6.
const ParamPrefix = "set."

// Short cuts a value for a message, without a secret that it may hold.
func Short(v string) string {
	v = lesson.WithoutSecrets(v)
	if len(v) > 24 {
		return strings.ToValidUTF8(v[:24], "") + "…"
	}
	return v
}
