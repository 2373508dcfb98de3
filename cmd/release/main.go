// Release packs the command line for Linux, macOS and Windows.
//
//	go run ./cmd/release -version 1.0 -o dist
//
// Each archive holds the program, its manual page, completions for three shells, and the licences
// of the fonts inside. The same sources and the same Go give the same bytes on any machine, so
// that anybody can check an archive against SHA256SUMS by making it again.
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

// targets are the systems that archives are made for.
var targets = []string{
	"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64",
}

func main() {
	version := flag.String("version", "dev", "release `name`, used in the archive file names")
	out := flag.String("o", "dist", "output `directory`")
	only := flag.String("only", "", "build only this `os/arch`")
	flag.Parse()
	if err := release(*version, *out, *only); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

var versionLike = regexp.MustCompile(`^[0-9A-Za-z][0-9A-Za-z.+_-]*$`)

func release(version, out, only string) error {
	if !versionLike.MatchString(version) || flag.NArg() > 0 {
		return errors.New("-version must consist of letters, digits, dots and dashes; " +
			"positional arguments are not accepted")
	}
	work, err := os.MkdirTemp("", "highwater")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	pages, err := companions(work)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	var sums strings.Builder
	for _, target := range targets {
		if only != "" && target != only {
			continue
		}
		name, archive, err := pack(version, target, work, pages)
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(out, name), archive, 0o644); err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(archive), name)
	}
	if sums.Len() == 0 {
		return fmt.Errorf("-only %s: expected one of %s", only, strings.Join(targets, ", "))
	}
	fmt.Print(sums.String())
	return os.WriteFile(filepath.Join(out, "SHA256SUMS"), []byte(sums.String()), 0o644)
}

// build compiles the command line. Neither the folder nor the state of the checkout gets into it.
func build(target, path string) error {
	system, processor, _ := strings.Cut(target, "/")
	cmd := exec.Command("go", "build", "-trimpath", "-buildvcs=false",
		"-ldflags=-s -w -buildid=", "-o", path, "./cmd/highwater")
	cmd.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+processor, "CGO_ENABLED=0",
		"GOFLAGS=", "GOAMD64=v1", "GOARM64=v8.0", "GOEXPERIMENT=")
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", target, err, text)
	}
	return nil
}

// companions are what lies beside the program: some of it the program itself prints.
func companions(work string) ([]file, error) {
	own := filepath.Join(work, "own")
	if err := build(runtime.GOOS+"/"+runtime.GOARCH, own); err != nil {
		return nil, err
	}
	var files []file
	for _, page := range [][]string{
		{"highwater.1", "man"}, {"completion/highwater.bash", "completion", "bash"},
		{"completion/_highwater", "completion", "zsh"},
		{"completion/highwater.fish", "completion", "fish"},
	} {
		text, err := exec.Command(own, page[1:]...).Output()
		if err != nil {
			return nil, fmt.Errorf("highwater %s: %w", strings.Join(page[1:], " "), err)
		}
		files = append(files, file{page[0], text, false})
	}
	licences, err := filepath.Glob("assets/fonts/OFL-*.txt")
	if err != nil || len(licences) == 0 {
		return nil, errors.New("assets/fonts not found; run from the repository root")
	}
	for _, path := range licences {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files = append(files, file{"fonts/" + filepath.Base(path), text, false})
	}
	return files, nil
}

// pack makes the archive for one system: a zip for Windows, else a tar.gz.
func pack(version, target, work string, beside []file) (name string, archive []byte, err error) {
	path := filepath.Join(work, "program")
	if err := build(target, path); err != nil {
		return "", nil, err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return "", nil, err
	}
	folder := "highwater-" + version + "-" + strings.ReplaceAll(target, "/", "-")
	if strings.HasPrefix(target, "windows/") {
		archive, err = zipped(folder, append([]file{{"highwater.exe", program, true}}, beside...))
		return folder + ".zip", archive, err
	}
	archive, err = tarred(folder, append([]file{{"highwater", program, true}}, beside...))
	return folder + ".tar.gz", archive, err
}
