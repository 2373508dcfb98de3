package pasted_test

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/ops/pasted"
)

var rewrite = flag.Bool("rewrite", false, "write what is found into the corpus")

const corpus = "testdata/lines.txt"

// TestCorpus: each line is of the kind that stands above it, with these numbers.
func TestCorpus(t *testing.T) {
	text, err := os.ReadFile(corpus)
	require.NoError(t, err)
	blocks := strings.Split(strings.TrimSpace(string(text)), "\n\n")
	r, seen := pasted.NewReader(), map[string]bool{}
	for i, block := range blocks[1:] { // the first one is a comment
		want, line, _ := strings.Cut(block, "\n")
		got := "-"
		if f, ok := r.Find(line); ok {
			got = f.Key
			seen[f.Key] = true
			for _, n := range f.Numbers {
				got += " " + n.Name + "=" + n.Value
			}
		}
		if *rewrite {
			blocks[i+1] = got + "\n" + line
			continue
		}
		require.Equal(t, want, got, line)
	}
	if *rewrite {
		text := strings.Join(blocks, "\n\n") + "\n"
		require.NoError(t, os.WriteFile(corpus, []byte(text), 0o644))
	}
	for _, k := range pasted.Kinds() {
		require.True(t, seen[k.Key], "%s: no line of the corpus is of this kind", k.Key)
	}
}

// FuzzFind: no line breaks it, and what it gives stands in the line.
func FuzzFind(f *testing.F) {
	text, err := os.ReadFile(corpus)
	require.NoError(f, err)
	for line := range strings.Lines(string(text)) {
		f.Add(line)
	}
	r := pasted.NewReader()
	f.Fuzz(func(t *testing.T, line string) {
		found, _ := r.Find(line)
		for _, n := range found.Numbers {
			require.NotEmpty(t, n.Value)
			require.Contains(t, line, n.Value)
		}
	})
}

func BenchmarkFind(b *testing.B) {
	r := pasted.NewReader()
	const line = "[2026-03-02 10:16:04,311] INFO [Partition orders-3 broker=1] Log loaded for " +
		"partition orders-3 with initial high watermark 500 (kafka.cluster.Partition)"
	b.SetBytes(int64(len(line)))
	for b.Loop() {
		if _, ok := r.Find(line); ok {
			b.Fatal("nobody should know it")
		}
	}
}
