package site

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"highwater/book/migrate"
	"highwater/publish/folder"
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
	// Lessons and Extras are its part of the player's Content. With none, it needs no player.
	Lessons []string `json:"lessons,omitempty"`
	Extras  []string `json:"extras,omitempty"`
	migrate.Post
}

// series are the articles that share a directory.
type series []post

// readSeries fails if the directory holds anything but the assets of articles.
func readSeries(assets *folder.Folder, dir string) (all series, err error) {
	switch names := assets.Names(); {
	case len(names) == 0:
		return nil, nil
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

// putInto gives the directory its files, and lets those stay that an article still needs.
func (all series) putInto(assets *folder.Folder, files site) error {
	slices.SortFunc(all, func(a, b post) int { return strings.Compare(a.Markdown, b.Markdown) })
	text, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		return err
	}
	// It comes first: without it, what a killed run has left would be taken for a site.
	assets.Put(seriesFile, append(text, '\n'))
	files.putInto(assets)
	for _, p := range all {
		assets.Keep(p.Files...)
	}
	return nil
}

// openAround opens the directory of an article's text, whose path is given.
func (p post) openAround(text string) (*folder.Folder, error) {
	if p.Source == "" {
		return folder.Around(text, "")
	}
	return folder.Around(text, p.Written(filepath.Base(text)))
}
