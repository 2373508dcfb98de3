package site

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestThePlayerNamesNoTextThatItsDownloadLacks(t *testing.T) {
	list := exec.Command("go", "list", "-deps", "-f", `{{if and .Module .Module.Main}}`+
		`{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`,
		"highwater/cmd/wasm", "highwater/cmd/wasm/internal/exporter")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	files, err := list.Output()
	require.NoError(t, err)
	require.NotEmpty(t, files)
	delivered, key := playerTexts(assets.Texts), regexp.MustCompile(`"([a-z-]+\.[a-z.-]*)"`)
	for name := range strings.Lines(string(files)) {
		source, err := os.ReadFile(strings.TrimSpace(name))
		require.NoError(t, err)
		for _, m := range key.FindAllStringSubmatch(string(source), -1) {
			if start := "\n" + m[1]; !strings.Contains(delivered, start) {
				assert.False(t, strings.Contains(assets.Texts, start), "%s in %s", m[1], name)
			}
		}
	}
}
