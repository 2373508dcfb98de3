package published

import "regexp"

// formerClient is a client that a release had under another name.
type formerClient struct {
	// name matches that name as an argument or as an end of a link, between two separators.
	name    *regexp.Regexp
	current string
}

// formerClients are those of live scenarios, by lesson. A live history soon leaves its file, so a
// command cannot be handed to the released one.
var formerClients = map[string]formerClient{
	"sandbox": {regexp.MustCompile(`([ :>]|\bof=)app($|[ >/])`), "shop"},
}

// WithCurrentClients returns a command with today's names in place of its clients' released ones.
func WithCurrentClients(id, command string) string {
	client, renamed := formerClients[id]
	if !renamed {
		return command
	}
	return client.name.ReplaceAllString(command, "${1}"+client.current+"${2}")
}
