package site

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"highwater/internal/course"
	"highwater/internal/publish/article"
)

// ArticleOutput says where an author's article goes.
type ArticleOutput struct {
	Markdown string // the path of the file to write
	Assets   string // the directory for everything else
	URL      string // of that directory; by default, the relative path to it
	Live     bool   // the figures need the player
	Bundle   []byte
	Log      io.Writer
}

// articleRecord, among the assets, names the article's source and the Markdown file written from
// it. No other file is overwritten.
const articleRecord = "highwater-article.txt"

// WriteArticle writes a document that has been played, and the files that its figures need.
func WriteArticle(doc *article.Document, o ArticleOutput) error {
	root, record, err := o.check(doc)
	if err != nil {
		return err
	}
	files := site{}
	if o.Live && len(doc.Figures) > 0 {
		b, err := newBuilder(Options{Bundle: o.Bundle, Log: o.Log})
		if err != nil {
			return err
		}
		b.content, b.delivery = articleContent(doc.Lessons()), gzipOnly
		if files, err = b.build(emptyCache(), newProgress(o.Log)); err != nil {
			return err
		}
	}
	for name, body := range doc.Files() {
		files.page(name, body)
	}
	files.page(articleRecord, []byte(record))
	if err := files.write(o.Assets); err != nil {
		return err
	}
	if err := put(filepath.Dir(o.Markdown), filepath.Base(o.Markdown),
		doc.Markdown(root)); err != nil {
		return err
	}
	fmt.Fprintf(o.Log, "wrote %s (figures: %d) and %s (files: %d), which it loads from %s\n",
		o.Markdown, len(doc.Figures), o.Assets, len(files), root)
	return nil
}

func articleContent(lessons []string) Content {
	if len(lessons) == 0 {
		lessons = []string{course.DefaultLesson} // the player needs a lesson to start
	}
	return Content{Lessons: lessons, forArticle: true}
}

// dropUnusedAssets removes the hashed files that no page leads to, such as the front page's.
func (s site) dropUnusedAssets() {
	unused := map[string]bool{}
	var queue []*file
	for name, f := range s {
		if f.forever {
			unused[name] = true
		} else {
			queue = append(queue, f)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if !strings.HasPrefix(queue[0].mime, "text/") {
			continue
		}
		for name := range unused {
			if bytes.Contains(queue[0].body, []byte(path.Base(name))) {
				delete(unused, name)
				queue = append(queue, s[name])
			}
		}
	}
	maps.DeleteFunc(s, func(name string, _ *file) bool { return unused[name] })
}

// check refuses to replace files that were not written from this document. It returns the address
// of the assets and the content of articleRecord.
func (o ArticleOutput) check(doc *article.Document) (root, record string, err error) {
	dir, err1 := filepath.Abs(filepath.Dir(o.Markdown))
	assets, err2 := filepath.Abs(o.Assets)
	relative, err3 := filepath.Rel(dir, assets)
	_, err4 := readManifest(o.Assets)
	root, err5 := assetsURL(o.URL, relative)
	if err := cmp.Or(err1, err2, err3, err4, err5); err != nil {
		return "", "", err
	}
	back, _ := filepath.Rel(assets, filepath.Join(dir, filepath.Base(o.Markdown)))
	if filepath.IsLocal(back) {
		return "", "", fmt.Errorf("%s would lie among the assets; choose another -assets",
			o.Markdown)
	}
	record = fmt.Sprintf("%s\n%s\n", filepath.Base(doc.Name), filepath.ToSlash(back))
	earlier, _ := os.ReadFile(filepath.Join(o.Assets, articleRecord))
	ours := strings.ReplaceAll(string(earlier), "\r\n", "\n") == record
	existing, err := os.Stat(o.Markdown)
	switch _, used := os.Stat(filepath.Join(o.Assets, manifest)); {
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return "", "", err
	case err == nil && isSameFile(existing, doc.Name):
		return "", "", fmt.Errorf("%s is the input itself; choose another -o or -name", o.Markdown)
	case err == nil && !ours:
		return "", "", fmt.Errorf("%s exists and was not written from %s; remove it, or choose "+
			"another -o or -name", o.Markdown, doc.Name)
	case used == nil && !ours:
		return "", "", fmt.Errorf("%s holds the files of a site or of another article; remove "+
			"it, or choose another -o or -assets", o.Assets)
	}
	return root, record, nil
}

func isSameFile(info fs.FileInfo, name string) bool {
	other, err := os.Stat(name)
	return err == nil && os.SameFile(info, other)
}

// assetsURL returns an address that ends in a slash, and that can stand in a Markdown link and in
// srcset.
func assetsURL(given, relative string) (string, error) {
	u := &url.URL{Path: filepath.ToSlash(relative)}
	if given != "" {
		var err error
		u, err = url.Parse(given)
		if err != nil || strings.ContainsAny(given, "?#") || u.Scheme != "" &&
			(u.Scheme != "http" && u.Scheme != "https" || u.Host == "") {
			return "", fmt.Errorf("-url %q: expected the address of the assets, such as "+
				"https://cdn.example.org/post/ or /post/", given)
		}
	}
	escaped := strings.NewReplacer("(", "%28", ")", "%29", ",", "%2C").Replace(u.String())
	return strings.TrimSuffix(escaped, "/") + "/", nil
}
