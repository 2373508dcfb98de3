// Review writes a page that shows the working tree beside a Git revision. Run it from the
// repository root:
//
//	go run ./tests/review LESSON                every stop and transition, beside the release
//	go run ./tests/review [-changed LESSON...]  every picture that differs from HEAD
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
)

const (
	outputDir     = "dist/review"
	renderer      = "tests/review/render"
	latestRelease = "90d28ade"
)

// request is the command line.
type request struct {
	base, variant, lang, theme string
	onlyChanged                bool
	lessons                    []string
}

func main() {
	log.SetFlags(0)
	var r request
	flag.StringVar(&r.base, "base", "", "compare the working tree with this `revision`")
	flag.BoolVar(&r.onlyChanged, "changed", false, "show the changed pictures of all variants")
	flag.StringVar(&r.variant, "variant", "", "the lesson's variant")
	flag.StringVar(&r.lang, "lang", "en", "the lesson's language: en or ru")
	flag.StringVar(&r.theme, "theme", "light", "the lesson's theme: light, dark or contrast")
	flag.Parse()
	r.lessons = flag.Args()
	if r.onlyChanged || len(r.lessons) != 1 {
		r.onlyChanged = true
		r.base = cmp.Or(r.base, "HEAD")
	}
	r.base = cmp.Or(r.base, latestRelease)
	if err := r.review(); err != nil {
		log.Fatal("review: ", err)
	}
}

func (r request) review() error {
	if _, err := os.Stat(renderer); err != nil {
		return errors.New("run this command from the repository root")
	}
	for _, lesson := range r.lessons {
		if _, err := os.Stat("assets/lessons/" + lesson + ".lesson"); err != nil {
			return fmt.Errorf("unknown lesson %q; flags go before the lessons", lesson)
		}
	}
	old, err := os.MkdirTemp("", "highwater-review-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(old)
	if err := checkOut(r.base, old); err != nil {
		return err
	}
	out, err := filepath.Abs(outputDir)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(out); err != nil {
		return err
	}
	fmt.Println("rendering", r.base, "and the working tree")
	before := make(chan error)
	go func() { before <- r.render(old, filepath.Join(out, "before")) }()
	if err := errors.Join(r.render(".", filepath.Join(out, "after")), <-before); err != nil {
		return err
	}
	list := storyboard
	if r.onlyChanged {
		list = changedStops
	}
	stops, err := list(os.DirFS(out))
	if err != nil {
		return err
	}
	page := filepath.Join(out, "index.html")
	if err := writePage(page, r, stops); err != nil {
		return err
	}
	fmt.Printf("%d stops: %s\n", len(stops), page)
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

func (r request) render(source, out string) error {
	args := append([]string{"pictures", out}, r.lessons...)
	if !r.onlyChanged {
		args = []string{"storyboard", out, r.lessons[0], r.variant, r.lang, r.theme}
	}
	return run(source, "go", append([]string{"run", "-trimpath", "./" + renderer}, args...)...)
}

func run(dir, name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", cmd, err, output)
	}
	return nil
}
