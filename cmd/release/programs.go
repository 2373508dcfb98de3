package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"highwater/publish/savefile"
	"highwater/publish/site"
)

const host = runtime.GOOS + "/" + runtime.GOARCH

// compiler builds the programs, with the web site embedded in the CLI.
type compiler struct {
	version, work, overlay string
	notices                []byte
}

func newCompiler(version, work string) (*compiler, error) {
	c := &compiler{version: version, work: work, overlay: filepath.Join(work, "overlay.json")}
	var err error
	c.notices, err = notices()
	if err != nil {
		return nil, err
	}
	fmt.Fprintln(os.Stderr, "compiling the web modules (slow the first time)")
	bundle, err := site.MakeBundle(c.notices)
	if err != nil {
		return nil, err
	}
	path := filepath.Join(work, "bundle.zip")
	overlay, err := json.Marshal(map[string]any{
		"Replace": map[string]string{"cmd/highwater/bundle.zip": path}})
	return c, errors.Join(err, os.WriteFile(path, bundle, 0o600),
		os.WriteFile(c.overlay, overlay, 0o600))
}

// goFor runs the go command for a target, ignoring the settings that would change its output.
func goFor(target string, args ...string) (string, error) {
	system, processor, _ := strings.Cut(target, "/")
	cmd := exec.Command("go", args...)
	cmd.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+processor, "CGO_ENABLED=0",
		"GOFLAGS=-trimpath -buildvcs=false", "GOAMD64=v1", "GOARM64=v8.0", "GOEXPERIMENT=")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s for %s: %w", args[0], target, err)
	}
	return string(out), nil
}

// path is where programs puts an executable.
func (c *compiler) path(target, name string) string {
	if strings.HasPrefix(target, "windows/") {
		name += ".exe"
	}
	return filepath.Join(c.work, target, name)
}

// programs compiles highwater and highwater-desktop, once per target.
func (c *compiler) programs(target string) ([]file, error) {
	var files []file
	for _, p := range []struct{ name, source string }{
		{"highwater", "./cmd/highwater"}, {"highwater-desktop", "./cmd/desktop"},
	} {
		path := c.path(target, p.name)
		if _, err := os.Stat(path); err != nil {
			fmt.Fprintln(os.Stderr, "compiling", p.name, "for", target)
			if _, err := goFor(target, "build", "-tags=bundle", "-overlay", c.overlay, "-o", path,
				"-ldflags=-s -w -buildid= -X main.releaseName="+c.version, p.source); err != nil {
				return nil, err
			}
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files = append(files, file{filepath.Base(path), data, true})
	}
	return files, nil
}

// install puts this machine's programs in a directory.
func (c *compiler) install(dir string) error {
	programs, err := c.programs(host)
	if err != nil {
		return err
	}
	for _, p := range programs {
		// A running program can be replaced, but not overwritten.
		path := filepath.Join(dir, p.name)
		if err := savefile.Write(path, p.data, 0o755); err != nil {
			return err
		}
		fmt.Println("installed", path)
	}
	return nil
}
