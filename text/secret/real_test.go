package secret

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLinesNamesASecretThatLooksReal(t *testing.T) {
	for _, line := range []string{
		"Set `ssl.key.password=hunter2` and restart.", "password: hunter2", "DB_PASS=$ecret",
		`sasl.jaas.config=a.PlainLoginModule required username="<user>" password="hunter2";`,
		"curl -u bob:hunter2 localhost", "See https://bob:hunter2@registry.",
		"Authorization: Bearer hunter2", "<password>hunter2</password>", `token = "two words"`,
		"-----BEGIN PRIVATE KEY-----\r\nMIIEvQ\r\n-----END PRIVATE KEY-----",
	} {
		assert.Equal(t, []int{3}, Lines("One.\r\n\r\n"+line+"\r\n"), line)
	}
}

func TestLinesPassesOverPlaceholdersCodeAndSentences(t *testing.T) {
	for _, line := range []string{
		"Set `ssl.key.password=<password>`.", "password: ${VAR}", "DB_PASS=***", "DB_PASS=$DB_PASS",
		`password: "{{ vault }}"`, "ssl.key.password=...", "ssl.key.password=[hidden]",
		`sasl.jaas.config=a.PlainLoginModule required username="bob" password="<password>";`,
		`"sasl.jaas.config": "a.PlainLoginModule required password=\"${PASSWORD}\";"`,
		"curl -u bob:${VAR} localhost", "https://bob:***@registry", "https://user:password@host",
		"Authorization: Bearer <token>", "<password>${VAR}</password>", "sasl.username=bob",
		`password = os.getenv("PASSWORD")`, "Password: cfg.Password,", "token := next()",
		"- `ssl.key.password`: the password of the key.",
		"-----BEGIN PRIVATE KEY-----\n...\n-----END PRIVATE KEY-----",
	} {
		assert.Empty(t, Lines(line), line)
	}
}
