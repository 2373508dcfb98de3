package site

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/ops/inspect"
)

// TestSample: the example is a healthy partition, and has what the page can show.
func TestSample(t *testing.T) {
	made, err := sample()
	require.NoError(t, err)
	var files []inspect.File
	for _, f := range made {
		files = append(files, inspect.File{Name: f.Name, Size: int64(len(f.Data)),
			Data: bytes.NewReader(f.Data)})
	}
	r := inspect.Directory(sampleDir, files, inspect.Options{Config: log.DefaultConfig()})
	assert.True(t, r.Healthy(), "%+v", r.Findings)
	assert.GreaterOrEqual(t, len(r.Segments), 3)
	assert.Positive(t, r.Segments[0].Control+r.Segments[1].Control)
	assert.Len(t, r.Producers, 2)
}
