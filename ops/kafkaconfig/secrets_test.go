package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func resolveText(text string) (*Result, error) {
	f, err := Parse("pasted", []byte(text))
	if err != nil {
		return nil, err
	}
	return Resolve(Request{Files: []*File{f}})
}

func TestAnErrorGivesTheLineAndNothingThatWasJoinedToAValue(t *testing.T) {
	for _, text := range []string{
		"\nlog.retention.hours=24 ssl.key.password=swordfish",
		"\ncleanup.policy=delete magic=swordfish",
		"\nretention.ms=${MS:-swordfish}",
		"environment:\n  A: *swordfish",
		"environment:\n  A: ${PW:-swordfish}: [",
	} {
		_, err := resolveText(text)
		require.Error(t, err, text)
		assert.Regexp(t, `(pasted:|line )2\b`, err.Error())
		assert.NotContains(t, err.Error(), "swordfish")
	}
}

func TestACommandMayStandBesideADocument(t *testing.T) {
	r, err := resolveText("kafka-topics.sh --create --topic a --config retention.ms=1000\n\n" +
		"environment:\n  KAFKA_SSL_KEY_PASSWORD: ${PW:-swordfish}\n  KAFKA_LOG_ROLL_MS: 5000\n")
	require.NoError(t, err)
	assert.Equal(t, "1000", r.Get("retention.ms").Value)
	assert.Equal(t, "5000", r.Get("segment.ms").Value)
}
