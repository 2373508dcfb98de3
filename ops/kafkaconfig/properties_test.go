package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPropertiesFollowJavasSyntax(t *testing.T) {
	type values = map[string]string
	for text, want := range map[string]values{
		"=======\na=1":               {"": "======", "a": "1"},
		"a 1\rb:2\r\n\fc = = 3 \nd":  {"a": "1", "b": "2", "c": "= 3", "d": ""},
		"a=1\\\r\n  #2\\\n\nb=3\\":   {"a": "1#2", "b": "3"},
		"# x\\\na=1\\\\\n! b=2":      {"a": `1\`},
		`a\ \=b=\q\t\u00fc${x}`:      {"a =b": "q\tü${x}"},
		`a=\uD83D\uDE00`:             {"a": "😀"},
		"a=gr\xfcn\xa0":              {"a": "grün\u00a0"},
		"a=1\n# grün":                {"a": "1"},
		"\xff\xfea\x00=\x00\xfc\x00": {"a": "ü"},
	} {
		readings, err := PropertyReadings([]byte(text))
		require.NoError(t, err, text)
		require.Equal(t, []values{want}, readings, text)
	}
	readings, err := PropertyReadings([]byte("\ufeffa=voilà"))
	require.NoError(t, err)
	require.Equal(t, []values{{"a": "voilÃ\u00a0"}, {"a": "voilà"}}, readings)
}
