package site

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"highwater/ops/inspect"
	"highwater/publish/article"
)

// linkedFileMost is the size of the largest file that is copied beside a page, in bytes.
const linkedFileMost = 100 << 20

// pageFiles reads the images and the linked files that go beside an article's page, by their paths
// from it.
func (o ArticleOutput) pageFiles(doc *article.Document) (site, error) {
	if !o.IsPage {
		return nil, nil
	}
	folder, err := os.OpenRoot(filepath.Dir(doc.Name))
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	files := site{}
	// If the page lies beside its source, they are the author's originals, and not ours to list.
	outputDir, err := os.Stat(filepath.Dir(o.Markdown))
	isInPlace := err == nil && isSameFile(outputDir, filepath.Dir(doc.Name))
	for _, link := range doc.Addresses() {
		name, isLocal := localPath(link.Address)
		if !isLocal && !(link.IsImage && startsAtRoot(link.Address)) {
			continue
		}
		body, err := o.readLinked(folder, name)
		if link.IsImage && errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s: the image %.80q: %w", link.Place, link.Address, err)
		} else if err != nil {
			fmt.Fprintln(o.Log, "warning:", inspect.Visible(
				fmt.Sprintf("%s: %.80q %v, so it is not copied", link.Place, link.Address, err)))
			continue
		}
		if !isInPlace {
			files.page(name, body)
		}
	}
	return files, nil
}

// localPath is that of an address which is relative to the page's folder.
func localPath(address string) (name string, isLocal bool) {
	u, err := url.Parse(address)
	if err != nil { // such as "100%.pdf"
		return path.Clean(address), !strings.Contains(address, ":")
	}
	isRelative := u.Scheme == "" && u.Host == "" && u.Path != "" && !path.IsAbs(u.Path)
	return path.Clean(u.Path), isRelative && path.Clean(u.Path) != "."
}

// startsAtRoot tells a path on the post's own site, which a page by itself has left.
func startsAtRoot(address string) bool {
	return strings.HasPrefix(address, "/") && !strings.HasPrefix(address, "//")
}

// errMissing goes on after a file's name, as do the other errors of readLinked.
type errMissing struct{}

func (errMissing) Error() string { return "is missing" }
func (errMissing) Unwrap() error { return fs.ErrNotExist }

func (o ArticleOutput) readLinked(folder *os.Root, name string) ([]byte, error) {
	target := filepath.Join(filepath.Dir(o.Markdown), filepath.FromSlash(name))
	inAssets, _ := filepath.Rel(o.Assets, target) // without a relative path, it lies elsewhere
	info, err := folder.Stat(name)
	switch {
	case path.IsAbs(name):
		return nil, errors.New("starts at the root of a site, and not at the post's folder")
	case !filepath.IsLocal(name):
		return nil, errors.New("lies outside the post's folder")
	case target == filepath.Clean(o.Markdown) || filepath.IsLocal(inAssets):
		return nil, errors.New("would replace a file of the page")
	case errors.Is(err, fs.ErrNotExist):
		return nil, errMissing{}
	case err != nil:
		return nil, fmt.Errorf("cannot be read (%w)", err)
	case !info.Mode().IsRegular():
		return nil, errors.New("is not a file")
	case info.Size() > linkedFileMost:
		return nil, fmt.Errorf("is larger than %d MiB", linkedFileMost>>20)
	}
	body, err := folder.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("cannot be read (%w)", err)
	}
	return body, nil
}
