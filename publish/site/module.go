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
	"slices"

	"highwater/publish/cache"
	"highwater/publish/launch"
)

// checkout is where the sources are and which tool builds them.
type checkout struct {
	root   string // folder of go.mod
	goroot string // the toolchain's own folder, which also holds the loader
	tool   string // the go command
	cache  *cache.Cache
}

func findCheckout() (checkout, error) {
	found, err := launch.FindCheckout()
	return checkout{root: found.Root, goroot: found.GoRoot, tool: found.Go}, err
}

// loader is wasm_exec.js of the compiler at hand: the two must be of one version, so it is copied
// from the toolchain each time and never kept in the repository.
func (c checkout) loader() ([]byte, error) {
	text, err := os.ReadFile(filepath.Join(c.goroot, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, fmt.Errorf("the Go installation has no WebAssembly loader: %w "+
			"(some distributions package it separately; the download from go.dev includes it)", err)
	}
	return text, nil
}

// packing tells the compiler not to copy small functions into their callers: a tenth of what every
// reader downloads is such copies. It still does so where bytes, numbers and points are worked on.
var packing = []string{"all=-l", "runtime=", "internal/...=", "strings=", "math=", "math/bits=",
	"encoding/binary=", "hash/crc32=", "unicode/utf8=", "github.com/hajimehoshi/ebiten/v2=",
	"highwater/core/record=", "highwater/core/log=", "highwater/core/key=",
	"highwater/viz/paint/raster=", "highwater/viz/font=", "highwater/viz/draw=",
	"highwater/viz/paint/ebit="}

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
	boxProgram: {"./cmd/wasm/internal/box", ""},
}

func (c checkout) modules() (*moduleStore, error) {
	script, err := c.loader()
	if err != nil {
		return nil, err
	}
	return &moduleStore{loader: script, compile: c.module, version: digest([]byte(rand.Text())),
		files: modules{loader: script}}, nil
}

// module compiles a program for the browser. Go keeps the compiled packages but links them every
// time, so the result is cached by their build ids.
func (c checkout) module(name string) ([]byte, error) {
	buildIDs := func() ([]byte, error) {
		return c.runGo(builds[name].tags, "list", "-deps", "-export", "-f={{.BuildID}}",
			builds[name].command)
	}
	before, err := buildIDs()
	if err != nil {
		return nil, err
	}
	body, err := cache.Get(c.cache, []any{name, before}, func() ([]byte, error) {
		body, err := c.stripped(name)
		if err != nil {
			return nil, err
		}
		after, err := buildIDs()
		if err == nil && !bytes.Equal(before, after) {
			err = errEdited
		}
		return body, err
	})
	if errors.Is(err, errEdited) {
		return c.module(name)
	}
	return body, err
}

// errEdited keeps a module out of the cache if its sources have changed while it was compiled.
var errEdited = errors.New("the sources have changed")

func (c checkout) stripped(name string) ([]byte, error) {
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
	if _, err := c.runGo(tags, "build", "-o", out, command); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

// runGo runs a command of go with the flags for the browser, and returns its output.
func (c checkout) runGo(tags, verb string, args ...string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "highwater-overlay-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	overlay, err := c.overlay(dir)
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(c.tool, slices.Concat([]string{verb}, BuildFlags(),
		[]string{"-overlay", overlay, "-tags=" + tags}, args)...)
	var messages bytes.Buffer
	cmd.Dir, cmd.Stderr = c.root, &messages
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0", "GOGC=300")
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("compiling for the browser: %w\n%s", err,
			bytes.TrimSpace(messages.Bytes()))
	}
	return output, nil
}
