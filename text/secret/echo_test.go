package secret

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRemoveEchoesLeavesTheRestOfAMessage(t *testing.T) {
	arguments := []string{"my-secret", "https://bob:hunter2@host", "password=e",
		`sasl.jaas.config=Plain required password="swordfish";`}
	for message, want := range map[string]string{
		"open my-secret: no such file":       "open my-secret: no such file",
		"open https:/bob:hunter2@host: gone": "open https:/[hidden]@host: gone",
		`"password=e" is never used`:         `"password=[hidden]" is never used`,
		`unknown word "swordfish"`:           `unknown word "[hidden]"`,

		`no "sasl.jaas.config=Plain required password=\"swordfish\";" here`: `no ` +
			`"sasl.jaas.config=[hidden]" here`,
	} {
		assert.Equal(t, want, RemoveEchoes(message, arguments))
	}
}
