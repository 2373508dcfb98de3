package charset

import (
	"bytes"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

var encodings = map[string]encoding.Encoding{
	"UTF-8":          unicode.UTF8,
	"UTF-8, mark":    unicode.UTF8BOM,
	"UTF-16LE":       unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
	"UTF-16BE":       unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	"UTF-16LE, mark": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	"UTF-16BE, mark": unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
}

func TestEveryEncodingGivesTheSameText(t *testing.T) {
	texts := []string{"0", "retention.ms=1000\r\n", "Ошибка: брокер недоступен\n",
		"# 日本語のコメントだけの行", strings.Repeat("key 🔑 ключ\n", 10_000)}
	for name, e := range encodings {
		for _, text := range texts {
			data, err := e.NewEncoder().Bytes([]byte(text))
			require.NoError(t, err)
			require.Equal(t, text, Decode(data), name)
			require.True(t, IsText(data), name)
			for _, in := range []io.Reader{bytes.NewReader(data),
				iotest.OneByteReader(bytes.NewReader(data))} {
				streamed, err := io.ReadAll(NewReader(data, in))
				require.NoError(t, err)
				require.Equal(t, text, strings.TrimPrefix(string(streamed), Mark), name)
			}
		}
	}
}

func TestZerosDoNotMakeALogUTF16OrBinary(t *testing.T) {
	const line = "[2025-06-15 10:00:00,000] ERROR Shutdown broker\n"
	for _, text := range []string{"\x00" + line, "\x00\x00\x00" + line, line + "\x00" + line,
		line + strings.Repeat("\x00", 600) + line, strings.Repeat("\x00", 2000) + line} {
		require.Equal(t, text, Decode([]byte(text)))
		require.True(t, IsText([]byte(text)), "%q", text)
	}
}

func TestBrokenUTF16IsMarked(t *testing.T) {
	require.Equal(t, "ab\ufffd", Decode([]byte("a\x00b\x00c")))
	require.Equal(t, "ab\ufffdc", Decode([]byte("a\x00b\x00\x3d\xd8c\x00")))
	require.Equal(t, "ab\ufffd", Decode([]byte("a\x00b\x00\x3d\xd8")))
}

func TestAReadErrorComesAfterTheText(t *testing.T) {
	head := []byte("a\x00b\x00")
	text, err := io.ReadAll(NewReader(head,
		io.MultiReader(bytes.NewReader(head), iotest.ErrReader(io.ErrUnexpectedEOF))))
	require.Equal(t, "ab", string(text))
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
}

func TestRandomBytesAreNotText(t *testing.T) {
	random, data := rand.NewChaCha8([32]byte{1}), make([]byte, HeadSize)
	for range 100 {
		_, _ = random.Read(data)
		require.False(t, IsText(data))
	}
}
