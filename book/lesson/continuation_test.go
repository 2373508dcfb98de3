package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestACommandContinuesAsInEachShell(t *testing.T) {
	const want = "docker exec broker kafka-topics --create --topic t --partitions 3"
	for _, mark := range []string{" \\\n", "\\\n", " ^\r\n", "\t^ \n", " `\n"} {
		parts := []string{"docker exec broker", "  kafka-topics --create --topic t",
			"--partitions 3"}
		l, err := ParseLines("script", []byte("cluster\n"+strings.Join(parts, mark)))
		require.NoError(t, err, "%q", mark)
		assert.Equal(t, []string{"cluster", want}, l.Lines(), "%q", mark)
	}
}

func TestACaretEndsOnlyAToolsWord(t *testing.T) {
	l, err := ParseLines("script",
		[]byte("cluster\nkafka-topics.bat --create^\n --topic t\nproducer p\nproduce p t value=^\nflush p"))
	require.NoError(t, err)
	assert.Equal(t, []string{"cluster", "kafka-topics.bat --create --topic t", "producer p",
		"produce p t value=^", "flush p"}, l.Lines())
}
