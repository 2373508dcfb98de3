//go:build full

package kafka

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReproduceSaysWhyItCannotStart(t *testing.T) {
	for args, want := range map[string]string{
		"":                     "Usage:",
		"latest":               "unknown Kafka version 'latest'",
		"2.8.0":                "from 3.9.0 on",
		"4.2.0 missing/a.json": "cannot write",
		"4.2.0":                "install Java 17",
	} {
		cmd := exec.Command("bash", strings.Fields("reproduce "+args)...)
		cmd.Env = []string{"PATH=" + t.TempDir()}
		out, err := cmd.CombinedOutput()
		assert.Error(t, err, args)
		assert.Contains(t, string(out), want)
	}
}
