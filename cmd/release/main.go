// Release packs highwater and highwater-desktop for Linux, macOS and Windows, or installs them.
//
//	go run ./cmd/release -version 1.0 -o dist
//	go run ./cmd/release -install ~/.local/bin
//
// Each archive holds the programs, the manual, completions for three shells, and third-party
// licence notices. The same sources and the same Go give the same bytes on any machine, so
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
	"slices"
	"strings"

	"highwater/publish/savefile"
	"highwater/publish/site"
)

// targets are the systems that archives are made for.
var targets = []string{
	"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64",
}

func main() {
	version := flag.String("version", "dev", "release `name`, used in the archive file names")
	out := flag.String("o", "", "`directory` for the archives (default dist, unless installing)")
	only := flag.String("only", "", "build only this `os/arch`")
	install := flag.String("install", "", "install this machine's programs in this `directory`")
	flag.Parse()
	if err := release(*version, *out, *only, *install); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

var versionLike = regexp.MustCompile(`^[0-9A-Za-z][0-9A-Za-z.+_-]*$`)

func release(version, out, only, install string) error {
	if !versionLike.MatchString(version) || flag.NArg() > 0 {
		return errors.New("-version must consist of letters, digits, dots and dashes; " +
			"positional arguments are not accepted")
	}
	if only != "" && !slices.Contains(targets, only) {
		return fmt.Errorf("-only %s: expected one of %s", only, strings.Join(targets, ", "))
	}
	if _, err := os.Stat("cmd/highwater"); err != nil {
		return errors.New("cmd/highwater not found; run from the repository root")
	}
	if out == "" && install == "" {
		out = "dist"
	}
	for _, dir := range []string{out, install} {
		if err := os.MkdirAll(filepath.Clean(dir), 0o755); err != nil {
			return err
		}
	}
	work, err := os.MkdirTemp("", "highwater")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	c, err := newCompiler(version, work)
	if err == nil && install != "" {
		err = c.install(install)
	}
	if err == nil && out != "" {
		err = writeArchives(c, out, only)
	}
	return err
}

func writeArchives(c *compiler, out, only string) error {
	pages, err := companions(c)
	if err != nil {
		return err
	}
	var sums strings.Builder
	for _, target := range targets {
		if only != "" && target != only {
			continue
		}
		name, archive, err := pack(c, target, pages)
		if err != nil {
			return err
		}
		if err := savefile.Write(filepath.Join(out, name), archive, 0o644); err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(archive), name)
	}
	fmt.Print(sums.String())
	return savefile.Write(filepath.Join(out, "SHA256SUMS"), []byte(sums.String()), 0o644)
}

// companions are what lies beside the program: some of it the program itself prints.
func companions(c *compiler) ([]file, error) {
	if _, err := c.programs(host); err != nil {
		return nil, err
	}
	own := c.path(host, "highwater")
	files := []file{{site.NoticesFile, c.notices, false}}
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
	pages, err := manual(os.DirFS("."))
	return append(files, pages...), err
}

// pack makes the archive for one system: a zip for Windows, else a tar.gz.
func pack(c *compiler, target string, beside []file) (name string, archive []byte, err error) {
	programs, err := c.programs(target)
	if err != nil {
		return "", nil, err
	}
	folder := "highwater-" + c.version + "-" + strings.ReplaceAll(target, "/", "-")
	if strings.HasPrefix(target, "windows/") {
		archive, err = zipped(folder, append(programs, beside...))
		return folder + ".zip", archive, err
	}
	archive, err = tarred(folder, append(programs, beside...))
	return folder + ".tar.gz", archive, err
}
