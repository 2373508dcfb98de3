package published

import (
	"regexp"

	"highwater/internal/base/cast"
)

// Up to version 7, the sandbox's producer had this name. A live history soon leaves its file, so a
// command that names it cannot be handed to the released one.
const sandboxID, formerProducer = "sandbox", "app"

// namesFormerProducer matches it as an argument or as an end of a link, between two separators.
var namesFormerProducer = regexp.MustCompile(`([ :>]|\bof=)` + formerProducer + `($|[ >/])`)

// WithCurrentClients returns a command with today's names in place of its clients' released ones,
// unless another client has taken such a name.
func WithCurrentClients(id string, command string, isTaken func(name string) bool) string {
	if id != sandboxID || isTaken(formerProducer) {
		return command
	}
	return namesFormerProducer.ReplaceAllString(command, "${1}"+cast.Producer+"${2}")
}
