package site

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// seriesFile, among the assets, lists the articles that use them.
const seriesFile = "highwater-articles.json"

// post is what one article needs from a directory of assets.
type post struct {
	Source   string `json:"source"`   // the name of its input
	Markdown string `json:"markdown"` // the path of its output, from the assets
	// Images is the folder of its plain images, whose names are only numbered. The directory's
	// first article has none.
	Images string   `json:"images,omitempty"`
	Files  []string `json:"files,omitempty"`
	// Copied lists the author's own images and linked files that lie beside its page.
	Copied []string `json:"copied,omitempty"`
	// Lessons and Extras are its part of the player's Content. With none, it needs no player.
	Lessons []string `json:"lessons,omitempty"`
	Extras  []string `json:"extras,omitempty"`
}

// series are the articles that share a directory.
type series []post

// readSeries fails if the directory holds anything but the assets of articles.
func readSeries(dir string) (all series, err error) {
	names, err := readManifest(dir)
	switch {
	case err != nil || names == nil:
		return nil, err
	case !slices.Contains(names, seriesFile):
		return nil, fmt.Errorf("%s holds the files of a site; choose another -o or -assets", dir)
	}
	text, err := os.ReadFile(filepath.Join(dir, seriesFile))
	if err == nil {
		err = json.Unmarshal(text, &all)
	}
	for _, p := range all {
		if p.Images != "" && !imagesFolder.MatchString(p.Images) {
			err = fmt.Errorf("%q is not a folder of images", p.Images)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w; remove %s and write its articles again",
			seriesFile, err, dir)
	}
	return all, nil
}

var imagesFolder = regexp.MustCompile(`^images-\w+/$`)

// take separates the article with some output from the others. A new one has no Source.
func (all series) take(markdown string) (own post, others series) {
	own.Markdown = markdown
	for _, p := range all {
		if p.Markdown == markdown {
			own = p
		} else {
			others = append(others, p)
		}
	}
	return own, others
}

// write adds files to the directory, and removes those that no article needs any more. It replaces
// no file that somebody else has put there.
func (all series) write(dir string, files site) error {
	slices.SortFunc(all, func(a, b post) int { return strings.Compare(a.Markdown, b.Markdown) })
	text, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	files.page(seriesFile, append(text, '\n'))
	ours, err := readManifest(dir)
	if err != nil {
		return err
	}
	for _, name := range sorted(files) {
		if slices.Contains(ours, name) {
			continue
		}
		target := filepath.Join(dir, filepath.FromSlash(name))
		body, err := os.ReadFile(target)
		if !errors.Is(err, fs.ErrNotExist) && !bytes.Equal(body, files[name].body) {
			return errors.Join(err, fmt.Errorf("%s exists and was not written by this command; "+
				"remove it, or choose another -assets", target))
		}
	}
	var kept []string
	for _, p := range all {
		kept = append(kept, p.Files...)
	}
	return files.write(dir, kept...)
}
