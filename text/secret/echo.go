package secret

import (
	"strconv"
	"strings"
)

// distinctLength is the length from which a secret is not expected inside an ordinary word.
const distinctLength = 5

// RemoveEchoes hides in a message the secrets of the arguments that it may quote, whole or in part.
// Remove does not suit a message: it would take the cause in "open my-secret: no such file".
func RemoveEchoes(message string, arguments []string) string {
	for _, argument := range arguments {
		for _, found := range secretsOf(argument) {
			value, lead := argument[found.from:found.to], ""
			if len(value) < distinctLength {
				lead = argument[max(0, found.from-distinctLength):found.from]
			}
			message = strings.NewReplacer(lead+value, lead+Hidden,
				escaped(lead+value), escaped(lead)+Hidden).Replace(message)
			// A message may quote only a piece of a JAAS text.
			message = RemoveEchoes(message, []string{value})
		}
	}
	return message
}

// escaped is a text as %q writes it between the quotes.
func escaped(text string) string {
	quoted := strconv.Quote(text)
	return quoted[1 : len(quoted)-1]
}
