//go:build full

package browser

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/child"
)

// fencedBlock is a listing of a guide, with the text since the one before.
type fencedBlock struct{ prose, kind, text string }

var (
	openingFence = regexp.MustCompile("^(`{3,})(\\w*)\n")
	savedAs      = regexp.MustCompile("(?:Save this as|Сохраните это как) `([^`]+)`")
)

func fencedBlocks(page string) (blocks []fencedBlock) {
	var block fencedBlock
	fence := ""
	for line := range strings.Lines(page) {
		switch opening := openingFence.FindStringSubmatch(line); {
		case fence == "" && opening != nil:
			fence, block.kind = opening[1], opening[2]
		case fence == "":
			block.prose += line
		case strings.TrimSpace(line) == fence:
			blocks, block, fence = append(blocks, block), fencedBlock{}, ""
		default:
			block.text += line
		}
	}
	return blocks
}

// TestTheGuidesCommandsGiveTheirResults does what a reader would: it saves each file that a guide
// says to save, pastes each sh block into a shell, and compares the text block that follows.
func TestTheGuidesCommandsGiveTheirResults(t *testing.T) {
	const root, forClones = "../..", "CONTRIBUTING.md"
	pages, err := filepath.Glob(root + "/docs/*.md")
	require.NoError(t, err)
	results := map[string]int{}
	for _, file := range append(pages, root+"/README.md", root+"/"+forClones) {
		name := strings.TrimPrefix(file, root+"/")
		t.Run(name, func(t *testing.T) {
			page, err := os.ReadFile(file)
			require.NoError(t, err)
			w := newWorkspace(t)
			if name == forClones {
				w.dir = root
			}
			results[name] = w.follow(fencedBlocks(string(page)))
		})
	}
	for _, wayIn := range []string{"docs/lessons.md", "docs/tutorial.md", "docs/operators.md",
		forClones} {
		assert.Positive(t, results[wayIn], "%s shows the result of no command", wayIn)
	}
}

// follow returns how many results it has compared.
func (w workspace) follow(blocks []fencedBlock) (results int) {
	for i, block := range blocks {
		if name := savedAs.FindStringSubmatch(block.prose); name != nil {
			w.write(name[1], block.text)
		} else if block.kind == "sh" {
			out, err := w.paste(block.text)
			hasResult := i+1 < len(blocks) && blocks[i+1].kind == "text" &&
				!savedAs.MatchString(blocks[i+1].prose)
			if !hasResult {
				require.NoError(w.t, err, "%s\n%s", block.text, out)
				continue
			}
			assertHasLines(w.t, out, blocks[i+1].text) // a tool's exit status is its finding
			results++
		}
	}
	return results
}

func (w workspace) paste(commands string) (output string, err error) {
	cmd := child.CommandContext(w.t.Context(), "bash", "-e", "-c", commands)
	cmd.Dir = w.dir
	cmd.Env = append(os.Environ(), "PATH="+w.programs+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// assertHasLines looks for them in order. A line with only an ellipsis stands for omitted ones.
func assertHasLines(t testing.TB, output, lines string) {
	rest := output
	for line := range strings.Lines(lines) {
		line = strings.TrimSpace(line)
		if line == "…" {
			continue
		}
		_, after, found := strings.Cut(rest, line)
		require.True(t, found, "the output lacks %q:\n%s", line, output)
		rest = after
	}
}
