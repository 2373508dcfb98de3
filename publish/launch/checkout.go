package launch

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// modulePath is the module whose checkout the site is built from.
const modulePath = "highwater"

// ErrNoCheckout is wrapped by the errors of FindCheckout.
var ErrNoCheckout = errors.New("cannot compile the web modules")

// Checkout is where the sources are and which Go builds them.
type Checkout struct {
	Root    string // the directory of go.mod
	Go      string // the go command
	GoRoot  string
	GoCache string
}

// FindCheckout asks the go command, because it also knows of workspaces and GOFLAGS.
func FindCheckout() (Checkout, error) {
	tool, err := exec.LookPath("go")
	if err != nil {
		return Checkout{}, fmt.Errorf("%w: the go command is not in PATH: install Go from "+
			"https://go.dev/dl and open a new terminal", ErrNoCheckout)
	}
	var complaint bytes.Buffer
	cmd := exec.Command(tool, "env", "GOMOD", "GOROOT", "GOCACHE")
	cmd.Stderr = &complaint
	env, err := cmd.Output()
	if err != nil {
		return Checkout{}, fmt.Errorf("%w: go env: %w\n%s", ErrNoCheckout, err,
			bytes.TrimSpace(complaint.Bytes()))
	}
	goMod, rest, _ := strings.Cut(string(env), "\n")
	goRoot, goCache, _ := strings.Cut(rest, "\n")
	goMod = strings.TrimSpace(goMod)
	if !isModule(goMod, modulePath) {
		return Checkout{}, fmt.Errorf("%w: this directory is not in the Highwater repository: "+
			"run the command there", ErrNoCheckout)
	}
	return Checkout{Root: filepath.Dir(goMod), Go: tool, GoRoot: strings.TrimSpace(goRoot),
		GoCache: strings.TrimSpace(goCache)}, nil
}

func isModule(goMod, want string) bool {
	text, err := os.ReadFile(goMod)
	if err != nil {
		return false
	}
	for line := range strings.Lines(string(text)) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "module "); ok {
			return strings.TrimSpace(name) == want
		}
	}
	return false
}
