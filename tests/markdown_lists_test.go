package tests

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
)

// A wrapped line that begins with "1.", "-" or ">" cuts its sentence in two.
func TestMarkdownSentencesDoNotBecomeLists(t *testing.T) {
	require.Len(t, cutSentences(t, []byte("Its LSO is\n1. It waits.\n\nThen:\n1. Stop.\n")), 1)
	for _, name := range files(t) {
		if filepath.Ext(name) != ".md" || strings.HasPrefix(name, "tests/testdata/released/") {
			continue
		}
		source, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		for _, line := range cutSentences(t, source) {
			t.Errorf("%s: a list or a quote begins after %q; wrap the line elsewhere", name, line)
		}
	}
}

var sentenceEnd = regexp.MustCompile(`[.:?!]\**\s*$`)

// cutSentences returns the unfinished lines of text that a list or a quote follows directly.
func cutSentences(t *testing.T, source []byte) (lines []string) {
	document := parser.New().Parse(source)
	require.NoError(t, ast.Walk(document, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		next := n.NextSibling()
		paragraph, isText := n.(*ast.Paragraph)
		if !entering || !isText || next == nil || next.(ast.BlockNode).HasBlankPreviousLines() ||
			next.Kind() != ast.KindList && next.Kind() != ast.KindBlockquote {
			return ast.WalkContinue, nil
		}
		all := paragraph.Source()
		if last := all[len(all)-1]; !sentenceEnd.Match(last.Bytes(source)) {
			lines = append(lines, last.Str(source))
		}
		return ast.WalkContinue, nil
	}))
	return lines
}
