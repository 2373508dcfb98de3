package site

import (
	"cmp"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"highwater/ops/inspect"
	"highwater/publish/article"
	"highwater/publish/plans"
)

// versionFile changes with each build of a preview. web/js/article.js reads it.
const versionFile = "version.txt"

// articleDraft is an author's Markdown file, as serve last read it.
type articleDraft struct {
	doc      *article.Document
	given    string // the language that the command line names
	problems error
}

func (d *articleDraft) lang() string { return cmp.Or(d.given, d.doc.Lang(), languages[0]) }

// images returns the files of the article's own images, by their paths in the site.
func (d *articleDraft) images() map[string]string {
	files := map[string]string{}
	for _, link := range d.doc.Addresses() {
		name, isLocal := localPath(link.Address)
		if link.IsImage && isLocal && filepath.IsLocal(name) {
			files[name] = filepath.Join(filepath.Dir(d.doc.Name), name)
		}
	}
	return files
}

// previewed is what serve keeps from one version of an article to the next.
type previewed struct {
	file, plan, lang string
	told             []string // the warnings and notes of the last version
}

// files are the article and the author's own plan.
func (p *previewed) files() []string {
	if p.plan == "" || slices.Contains(plans.Names, p.plan) {
		return []string{p.file}
	}
	return []string{p.file, p.plan}
}

// tell prints the warnings and notes that the last version did not have.
func (p *previewed) tell(log io.Writer, doc *article.Document) {
	remarks := Remarks(doc)
	for _, remark := range remarks {
		if !slices.Contains(p.told, remark) {
			fmt.Fprintln(log, remark)
		}
	}
	p.told = remarks
}

// Remarks are the messages to print about a document that has been played.
func Remarks(doc *article.Document) (lines []string) {
	for _, warning := range doc.Warnings() {
		lines = append(lines, "warning: "+inspect.Visible(warning))
	}
	for _, difference := range doc.Differences() {
		var rows []string
		for row := range strings.SplitSeq(difference, "\n") {
			rows = append(rows, inspect.Visible(row))
		}
		// A passage follows a blank row. Pasted with an indent, it would become a listing.
		for i := 1; i < len(rows) && rows[i] != ""; i++ {
			rows[i] = "      " + rows[i]
		}
		lines = append(lines, "note: "+strings.Join(rows, "\n"))
	}
	return lines
}

// serveArticle previews a Markdown file at the root of the site.
func (b builder) serveArticle(addr string, p *previewed) error {
	file := p.file
	if _, err := os.Stat(file); err != nil {
		return err
	}
	if p.plan != "" {
		_, err := article.ReadPlan(p.plan)
		if _, canBeShown := errors.AsType[article.Problems](err); err != nil && !canBeShown {
			return err
		}
	}
	l, err := listen(addr, addr == DefaultAddr)
	if err != nil {
		return err
	}
	defer l.Close()
	b.origin = compiledOnce{b.origin, sync.OnceValues(b.origin.modules)}
	w := newWatcher(p.files())
	v, report := &server{watch: w}, newProgress(b.log)
	rebuild := func() error {
		built, paths, err := b.buildPreview(p, report)
		if err == nil {
			w.paths = paths
			v.current.Store(&built)
		}
		return err
	}
	stamp := w.stamp()
	if err := rebuild(); err != nil {
		return err
	}
	report = newProgress(io.Discard)
	fmt.Fprintf(b.log, "Preview %s at http://%s/\nPress Ctrl+C to stop.\n", file, l.Addr())
	go w.run(stamp, rebuild)
	return serveUntilInterrupt(&http.Server{Handler: v, ReadHeaderTimeout: 10 * time.Second}, l)
}

// buildPreview succeeds even if the article has mistakes, which the page then shows. It also
// returns the files to watch.
func (b builder) buildPreview(p *previewed, report *progress) (site, []string, error) {
	file := p.file
	src, err := readSources(b.origin.files())
	if err != nil {
		return nil, nil, err
	}
	d := &articleDraft{given: p.lang}
	d.doc, d.problems = article.ReadWithPlan(file, p.plan)
	if d.problems == nil {
		d.problems = d.doc.Play(article.Options{Lessons: src.indexed, Texts: src.texts,
			Lang: p.lang, Cache: b.cache})
	} else {
		d.doc, err = article.Parse(file, nil)
		if err != nil {
			return nil, nil, err
		}
	}
	if d.problems != nil {
		printError(b.log, d.problems)
	}
	p.tell(b.log, d.doc)
	b.draft = d
	b.content = articleContent(slices.DeleteFunc(d.doc.Lessons(), func(name string) bool {
		return src.lessonIndex(name) < 0
	}), d.doc.Played())
	built, err := b.build(report)
	return built, append(d.doc.LessonFiles(), p.files()...), err
}

func (s site) addArticlePreview(t *template.Template, base sheet) error {
	d := base.draft
	p := documentPage{sheet: base, Title: filepath.Base(d.doc.Name),
		Version: strconv.FormatInt(time.Now().UnixNano(), 36)}
	if d.problems != nil {
		p.Problems = d.problems.Error()
	}
	for name, source := range d.images() {
		if mime := typeOf(name); s[name] == nil && strings.HasPrefix(mime, "image/") {
			read := func() ([]byte, error) { return os.ReadFile(source) }
			s[name] = &file{mime: mime, render: read}
		}
	}
	s.page(versionFile, []byte(p.Version))
	return s.addDocument(t, p, d.doc, "index.html")
}
