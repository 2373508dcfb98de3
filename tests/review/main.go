// Review writes a page that shows every changed lesson stop and golden PNG before and after. It
// compares the working tree with a Git revision. Run it from the repository root:
//
//	go run ./tests/review [-base REVISION] [LESSON...]
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
)

const (
	outputDir = "dist/review"
	renderer  = "tests/review/render"
	goldenPNG = "tests/golden/png"
)

func main() {
	log.SetFlags(0)
	base := flag.String("base", "HEAD", "compare the working tree with this `revision`")
	flag.Parse()
	if err := review(*base, flag.Args()); err != nil {
		log.Fatal("review: ", err)
	}
}

func review(base string, lessons []string) error {
	if _, err := os.Stat(renderer); err != nil {
		return errors.New("run this command from the repository root")
	}
	for _, lesson := range lessons {
		if _, err := os.Stat("assets/lessons/" + lesson + ".lesson"); err != nil {
			return fmt.Errorf("unknown lesson %q", lesson)
		}
	}
	old, err := os.MkdirTemp("", "highwater-review-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(old)
	if err := checkOut(base, old); err != nil {
		return err
	}
	out, err := filepath.Abs(outputDir)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(out); err != nil {
		return err
	}
	fmt.Println("rendering", base, "and the working tree")
	before := make(chan error)
	go func() { before <- render(old, filepath.Join(out, "before"), lessons) }()
	if err := errors.Join(render(".", filepath.Join(out, "after"), lessons), <-before); err != nil {
		return err
	}
	changes, err := compare(os.DirFS(out))
	if err != nil {
		return err
	}
	page := filepath.Join(out, "index.html")
	if err := writePage(page, base, changes); err != nil {
		return err
	}
	fmt.Printf("%d changed: %s\n", len(changes), page)
	return nil
}

// checkOut extracts a revision into dir and adds the current renderer to it.
func checkOut(revision, dir string) error {
	archive := filepath.Join(dir, "source.tar")
	if err := run(".", "git", "archive", "-o", archive, revision); err != nil {
		return err
	}
	if err := run(dir, "tar", "-xf", archive, "--exclude", renderer); err != nil {
		return err
	}
	return os.CopyFS(filepath.Join(dir, renderer), os.DirFS(renderer))
}

func render(source, out string, lessons []string) error {
	args := append([]string{"run", "-trimpath", "./" + renderer, out}, lessons...)
	if err := run(source, "go", args...); err != nil {
		return err
	}
	return os.CopyFS(filepath.Join(out, "golden"), os.DirFS(filepath.Join(source, goldenPNG)))
}

func run(dir, name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, output)
	}
	return nil
}
