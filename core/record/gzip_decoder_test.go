package record

import (
	"bytes"
	"compress/gzip"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestAnotherDecoderReadsOurGzip(t *testing.T) {
	var b Builder
	rapid.Check(t, func(t *rapid.T) {
		raw := bytes.Repeat(rapid.SliceOf(rapid.Byte()).Draw(t, "pattern"),
			rapid.IntRange(0, 5000).Draw(t, "repeats"))
		b.blob = nil
		b.gzip(raw)
		reader, err := gzip.NewReader(bytes.NewReader(b.blob))
		require.NoError(t, err)
		got, err := io.ReadAll(reader)
		require.NoError(t, err)
		require.True(t, bytes.Equal(raw, got))
	})
}
