package launch

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPackagesAreCountedAndOtherLinesArePassedOn(t *testing.T) {
	const download = "go: downloading golang.org/x/text v0.44.0\n"
	const failure = "# highwater/viz/app\nviz/app/link.go:3:1: undefined: x\n\thave ()\n"
	output := download + "fmt\nnet/http\nhighwater/core/log\nhighwater/sim\n" +
		"highwater/viz/app\n" + failure
	var now time.Duration
	threeSecondsEach := func() time.Duration {
		now += 3 * time.Second
		return now
	}
	var log, messages strings.Builder
	require.NoError(t, follow(strings.NewReader(output), &log, &messages, threeSecondsEach))
	assert.Equal(t, "[  6s]   package 2: net/http\n[ 12s]   package 4: highwater/sim\n",
		log.String())
	assert.Equal(t, download+failure, messages.String())
}

// go run is silent until it has compiled all of these.
func TestTheCommandNeedsFewPackagesForItsFirstLine(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", "-f",
		`{{if or (not .Standard) (eq .ImportPath "net" "crypto")}}{{.ImportPath}}{{end}}`,
		"highwater/cmd/wasm").Output()
	require.NoError(t, err)
	assert.Equal(t, []string{"highwater/publish/launch", "highwater/cmd/wasm"},
		strings.Fields(string(out)))
}

func TestEachCheckoutHasItsOwnBuilderInTheBuildCache(t *testing.T) {
	c, err := FindCheckout()
	require.NoError(t, err)
	assert.DirExists(t, c.GoCache)
	assert.Equal(t, c.GoCache, filepath.Dir(c.builderPath()))
	other := Checkout{Root: c.Root + "-copy", GoCache: c.GoCache}
	assert.NotEqual(t, c.builderPath(), other.builderPath())
}
