package site

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// modulePath is the module whose checkout the site is built from.
const modulePath = "highwater"

// checkout is where the sources are and which tool builds them.
type checkout struct {
	root   string // folder of go.mod
	goroot string // the toolchain's own folder, which also holds the loader
	tool   string // the go command
}

// findCheckout asks the go tool, because it also knows of workspaces and GOFLAGS.
func findCheckout() (checkout, error) {
	tool, err := exec.LookPath("go")
	if err != nil {
		return checkout{}, errors.New("the go command is not in PATH: install Go from " +
			"https://go.dev/dl and open a new terminal")
	}
	env, err := goOutput(tool, ".", "env", "GOMOD", "GOROOT")
	if err != nil {
		return checkout{}, err
	}
	mod, goroot, _ := strings.Cut(env, "\n")
	mod, goroot = strings.TrimSpace(mod), strings.TrimSpace(goroot)
	if mod == "" || mod == os.DevNull || !isModule(mod, modulePath) {
		return checkout{}, errors.New("this directory is not in the Highwater repository: " +
			"run the command there")
	}
	return checkout{root: filepath.Dir(mod), goroot: goroot, tool: tool}, nil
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

// loader is wasm_exec.js of the compiler at hand: the two must be of one version, so it is copied
// from the toolchain each time and never kept in the repository. Go moved it in version 1.24.
func (c checkout) loader() ([]byte, error) {
	var last error
	for _, dir := range []string{"lib", "misc"} {
		text, err := os.ReadFile(filepath.Join(c.goroot, dir, "wasm", "wasm_exec.js"))
		if err == nil {
			return text, nil
		}
		last = err
	}
	return nil, fmt.Errorf("the Go installation has no WebAssembly loader: %w "+
		"(some distributions package it separately; the download from go.dev includes it)", last)
}

// packing tells the compiler not to copy small functions into their callers: a tenth of what every
// reader downloads is such copies. It still does so where bytes, numbers and points are worked on.
var packing = []string{"all=-l", "runtime=", "internal/...=", "strings=", "math=", "math/bits=",
	"encoding/binary=", "hash/crc32=", "unicode/utf8=", "github.com/hajimehoshi/ebiten/v2=",
	"highwater/core/record=", "highwater/core/log=", "highwater/core/key=",
	"highwater/viz/raster=", "highwater/viz/font=", "highwater/viz/draw=", "highwater/viz/ebit="}

// BuildFlags are the flags of go build for a module that runs in the browser.
func BuildFlags() []string {
	// No version-control stamp: the build must not need git, and equal sources must give equal
	// bytes, for the file's name is made from them.
	flags := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid="}
	for _, p := range packing {
		flags = append(flags, "-gcflags="+p)
	}
	return flags
}

func (c checkout) files() fs.FS { return os.DirFS(c.root) }

// builds lists the modules. The players get their fonts and texts from the page.
var builds = map[string]struct{ command, tags string }{
	program:    {"./cmd/wasm", "pageassets"},
	svgProgram: {"./cmd/wasm", "pageassets,svgonly"},
	finder:     {"./cmd/wasm/finder", ""},
	reader:     {"./cmd/wasm/reader", ""},
	exporter:   {"./cmd/wasm/internal/exporter", "pageassets"},
}

func (c checkout) modules() (*moduleStore, error) {
	script, err := c.loader()
	if err != nil {
		return nil, err
	}
	return &moduleStore{loader: script, compile: c.module, version: digest([]byte(rand.Text())),
		files: modules{loader: script}}, nil
}

// module compiles a program for the browser and strips it.
func (c checkout) module(name string) ([]byte, error) {
	linked, err := c.compile(builds[name].tags, builds[name].command)
	if err != nil {
		return nil, err
	}
	stripped, err := slim(linked)
	if err != nil {
		// An unknown toolchain: the module is larger, but works.
		fmt.Fprintf(os.Stderr, "warning: cannot strip %s: %v\n", name, err)
		return linked, nil
	}
	return stripped, nil
}

// compile builds a command for the browser and returns its bytes.
func (c checkout) compile(tags, command string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "highwater-wasm-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	out := filepath.Join(dir, "module.wasm")
	args := append([]string{"build", "-o", out}, BuildFlags()...)
	overlay, err := c.overlay(dir)
	if err != nil {
		return nil, err
	}
	args = append(args, "-overlay", overlay, "-tags="+tags)
	cmd := exec.Command(c.tool, append(args, command)...)
	cmd.Dir = c.root
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GOGC=300")
	if text, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("compiling for the browser: %w\n%s", err, bytes.TrimSpace(text))
	}
	return os.ReadFile(out)
}

func goOutput(tool, dir string, args ...string) (string, error) {
	var out, complaint bytes.Buffer
	cmd := exec.Command(tool, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &out, &complaint
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err,
			bytes.TrimSpace(complaint.Bytes()))
	}
	return out.String(), nil
}
