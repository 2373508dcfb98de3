package site

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/migrate"
	"highwater/publish/article"
	"highwater/publish/folder"
	"highwater/text/secret"
)

// ArticleOutput says where an author's article goes.
type ArticleOutput struct {
	Markdown string // the path of the file to write
	Assets   string // the directory for everything else, which several articles may share
	URL      string // of that directory; by default, the relative path to it
	Live     bool   // the figures are elements, not plain images
	// IsPage writes a finished HTML page in place of the Markdown.
	IsPage bool
	// Figures is what the document was played with.
	Figures article.Options
	Bundle  []byte
	Log     io.Writer
}

// WriteArticle writes a document that has been played, and the files that its figures need.
func WriteArticle(doc *article.Document, o ArticleOutput) error {
	return folder.Locked(o.Assets, o.Log, func() error { return o.write(doc) })
}

func (o ArticleOutput) write(doc *article.Document) error {
	root, back, err := o.locate()
	if err != nil {
		return err
	}
	assets, err := folder.Own(o.Assets)
	if err != nil {
		return err
	}
	before, err := readSeries(assets, o.Assets)
	if err != nil {
		return err
	}
	own, others := before.take(back)
	if err := o.checkMarkdown(doc, own.Source); err != nil {
		return err
	}
	around, err := own.openAround(o.Markdown)
	if err != nil {
		return err
	}
	linked, err := o.pageFiles(doc)
	if err != nil {
		return err
	}
	files, err := o.ownFiles(doc, &own, len(others) > 0)
	if err != nil {
		return err
	}
	address := root
	if !o.Live {
		address += own.Images
	}
	text, err := o.text(doc, files, address)
	if err != nil {
		return err
	}
	own.Files = sorted(files)
	all := append(slices.Clone(others), own)
	player, err := o.buildPlayer(all)
	if err != nil {
		return err
	}
	maps.Copy(files, player)
	if err := all.putInto(assets, files); err != nil {
		return err
	}
	linked.putInto(around)
	around.Put(filepath.Base(o.Markdown), text)
	if err := folder.Write(o.Log, assets, around); err != nil {
		return err
	}
	fmt.Fprintf(o.Log, "wrote %s (figures: %d) and %s (files: %d), which it loads from %s\n",
		o.Markdown, len(doc.Figures), o.Assets, len(files), root)
	return nil
}

// text is the Markdown or the page. A page adds to the article's files.
func (o ArticleOutput) text(doc *article.Document, files site, root string) ([]byte, error) {
	if !o.IsPage {
		return doc.Markdown(root), nil
	}
	return files.addPage(doc, o, root)
}

// ownFiles returns the files that do not depend on other articles, and describes the article anew.
func (o ArticleOutput) ownFiles(doc *article.Document, p *post, shared bool) (site, error) {
	if p.Source == "" && shared {
		p.Images = "images-" + digest([]byte(p.Markdown))[:6] + "/"
	}
	*p = post{Source: filepath.Base(doc.Name), Markdown: p.Markdown, Images: p.Images,
		Post: migrate.Post{Version: migrate.Version}}
	files, prefix := site{}, ""
	switch {
	case !o.Live:
		prefix = p.Images
	case len(doc.Figures) == 0:
	case doc.Site == "":
		content := articleContent(doc.Lessons(), doc.Played())
		p.Lessons, p.Extras = content.Lessons, content.extras
	default:
		if err := files.addFigureScript(o.Bundle); err != nil {
			return nil, err
		}
	}
	for name, body := range doc.Files() {
		files.page(prefix+name, body)
	}
	return files, nil
}

// buildPlayer builds one copy of the lesson pages and the simulator for all articles that need it.
func (o ArticleOutput) buildPlayer(all series) (site, error) {
	content := Content{forArticle: true}
	for _, p := range all {
		content.Lessons = append(content.Lessons, p.Lessons...)
		content.extras = append(content.extras, p.Extras...)
	}
	if len(content.Lessons) == 0 {
		return nil, nil
	}
	b, err := newBuilder(Options{Content: content, Bundle: o.Bundle, Log: o.Log}, o.Figures.Cache)
	if err != nil {
		return nil, err
	}
	b.delivery = gzipOnly
	return b.build(newProgress(o.Log))
}

// locate returns the address of the assets, and the path from them to the Markdown file.
func (o ArticleOutput) locate() (root, back string, err error) {
	markdown, err1 := filepath.Abs(o.Markdown)
	assets, err2 := filepath.Abs(o.Assets)
	relative, err3 := filepath.Rel(filepath.Dir(markdown), assets)
	back, err4 := filepath.Rel(assets, markdown)
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		return "", "", err
	}
	if filepath.IsLocal(back) {
		return "", "", fmt.Errorf("%s would lie among the assets; choose another -assets",
			o.Markdown)
	}
	root = directoryURL(&url.URL{Path: filepath.ToSlash(relative)})
	if o.URL != "" {
		root, err = ParseDirectoryURL("-url", o.URL)
	}
	return root, filepath.ToSlash(back), err
}

// checkMarkdown refuses to replace the input, or what was written from another one. Source is what
// the assets name as the file's source; it is empty if they do not know the file.
func (o ArticleOutput) checkMarkdown(doc *article.Document, source string) error {
	existing, err := os.Stat(o.Markdown)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case isSameFile(existing, doc.Name):
		return fmt.Errorf("%s is the input itself; choose another -o or -name", o.Markdown)
	case source == "" || source == filepath.Base(doc.Name):
		return nil
	}
	return fmt.Errorf("%s exists and was not written from %s; remove it, or choose another -o or "+
		"-name", o.Markdown, doc.Name)
}

func isSameFile(info fs.FileInfo, name string) bool {
	other, err := os.Stat(name)
	return err == nil && os.SameFile(info, other)
}

// ParseDirectoryURL checks the value of a flag, and returns it with a slash at the end.
func ParseDirectoryURL(flag, given string) (string, error) {
	u, err := url.Parse(given)
	if err != nil || strings.ContainsAny(given, "?#") || u.Scheme != "" && !isOnWeb(u) ||
		u.User != nil {
		return "", fmt.Errorf("%s %q: expected the address of a directory, such as "+
			"https://example.org/kafka/ or /kafka/", flag, secret.Remove(given))
	}
	return directoryURL(u), nil
}

func isOnWeb(u *url.URL) bool {
	return (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
}

// directoryURL can stand in a Markdown link and in srcset.
func directoryURL(u *url.URL) string {
	escaped := strings.NewReplacer("(", "%28", ")", "%29", ",", "%2C").Replace(u.String())
	return strings.TrimSuffix(escaped, "/") + "/"
}
