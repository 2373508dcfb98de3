package inspector

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/viz/font"
)

func TestDifferentKeysNeverLookAlike(t *testing.T) {
	long := strings.Repeat("k", 150)
	keys := []string{"", `""`, "∅", "a", "a ", `"a "`, "a b", "a  b", "a`", "a'", "a*", "a·",
		"鍵", "錠", "\xff", `\xff`, "0xff", long + "1" + long, long + "2" + long}
	for _, write := range []func([]byte) string{keyText, keyCell} {
		seen := map[string]bool{write(nil): true}
		for _, key := range keys {
			text := strings.Join(strings.Fields(font.Plain("`"+write([]byte(key))+"`")), " ")
			require.False(t, seen[text], "%q looks like another key: %s", key, text)
			seen[text] = true
		}
		require.Equal(t, "ключ 1", write([]byte("ключ 1")))
	}
}

func TestAShortenedValueIsMarked(t *testing.T) {
	require.Equal(t, strings.Repeat("v", 200)+"… (201 bytes)",
		value([]byte(strings.Repeat("v", 201))))
	require.Equal(t, "0x"+strings.Repeat("00", 50)+"… (51 bytes)", value(make([]byte, 51)))
}

func TestValuesThatTheFontsLackStayApart(t *testing.T) {
	require.NotEqual(t, value([]byte("鍵")), value([]byte("錠")))
}
