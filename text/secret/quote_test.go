package secret

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAQuoteHasOnlyPlainWordsAndNumbers(t *testing.T) {
	const understood = "[2027-01-09 10:32:01,120] ERROR [Broker id=1] No space in /data/orders-0 " +
		"(kafka.log.UnifiedLog$Writer)"
	for text, want := range map[string]string{
		understood:                             understood,
		"24 ssl.key.password=swordfish and so": "24 ssl.key.password…",
		"ERROR With magic=swordfish, size=5":   "ERROR With magic=…, size=5",
		"No value for key 'sword fish' here":   "No value for key … here",
		`It can't parse "sword fish", or this`: "It can't parse …, or this",
		"Invalid value swordfish for magic":    "Invalid value … for magic",
		"Refused hunter2 at https://a:b@host/": "Refused … at …",
		"magic=[hidden] here":                  "magic=… here",
		"The password is sword fish":           "The password…",
	} {
		assert.Equal(t, want, Quote(text))
	}
}
