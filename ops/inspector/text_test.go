package inspector_test

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
)

// secretBatch holds a key and a value that nobody else may read.
func secretBatch() inspector.Directory {
	spec := record.NewSpec(record.None)
	b := record.Build(spec, []record.Record{
		{Offset: 0, Timestamp: now, Key: []byte("user-4711"), Value: []byte("card-seven")},
		{Offset: 1, Timestamp: now, Key: []byte("user-4712"), Value: []byte("card-eight")},
		{Offset: 2, Timestamp: now, Key: []byte("user-4711")}})
	return inspector.Directory{Name: "cards-0", Files: []inspect.File{{
		Name: "00000000000000000000.log", Size: int64(len(b.Bytes)),
		Data: bytes.NewReader(b.Bytes)}}}
}

// TestTextKeepsSecrets: what is copied tells neither keys nor values, wherever one looks, unless
// the reader asks for them; equal keys can still be told from others.
func TestTextKeepsSecrets(t *testing.T) {
	var text string
	d, err := inspector.Open(secretBatch(),
		inspector.Options{Texts: assets.Files(),
			Lang: "en", Theme: "light", Now: now, Clipboard: copyTo(&text)})
	require.NoError(t, err)
	d.Wait()
	look := []string{"partition", "segment 0", "batch 0", "record 0", "tab clean"}
	for i := range 40 {
		look = append(look, "field "+string(rune('0'+i/10))+string(rune('0'+i%10)))
	}
	for _, line := range look {
		require.NoError(t, d.Do(line))
		d.Wait()
		text = ""
		point(t, d, "text", true)
		require.NotEmpty(t, text, line)
		assert.NotContains(t, text, "4711", line)
		assert.NotContains(t, text, "seven", line)
	}
	require.NoError(t, d.Do("up"))
	require.NoError(t, d.Do("text"))
	assert.Contains(t, text, "#1 (9 B) = (10 B)")
	assert.Contains(t, text, "#2 (9 B) = (10 B)")
	assert.Contains(t, text, "#1 (9 B) = ∅")
	assert.Contains(t, text, "baseSequence -1")
	require.NoError(t, d.Do("text open"))
	assert.Contains(t, text, "user-4711 = card-seven")

	r := play(t, "deleted-comes-back")
	diverged := r.Stops[len(r.Stops)-2].Step // the closing task begins by rewriting the key
	d, err = inspector.Open(left(t, r, diverged, 1),
		inspector.Options{Texts: assets.Files(), Lang: "en", Theme: "light",
			Clipboard: copyTo(&text)})
	require.NoError(t, err)
	require.NoError(t, d.Beside(left(t, r, diverged, 3)))
	d.Wait()
	require.NoError(t, d.Do("text"))
	assert.Contains(t, text, "Key on one replica only")
	assert.NotContains(t, text, "alice")
	require.NoError(t, d.Do("text open"))
	assert.Contains(t, text, "alice")
}

// TestTextOfEveryBatch: whatever was read can be copied.
func TestTextOfEveryBatch(t *testing.T) {
	for _, dir := range directories(t) {
		d := open(t, dir, "ru", "light")
		for _, line := range tour {
			_ = d.Do(line) // a damaged segment may have no batch to open
			d.Wait()
			assert.Contains(t, d.Text(true), filepath.Base(dir))
		}
	}
}

func copyTo(text *string) func(string) error {
	return func(copied string) error {
		*text = copied
		return nil
	}
}
