package site

import (
	"fmt"
	"html/template"
	"net/url"
)

// missingPage is what static hosts answer a wrong address with.
const missingPage = "404.html"

// addMissingPage needs the site's public address: the page is shown at any depth, so it cannot find
// the root by a relative path.
func (s site) addMissingPage(g guide, src sources, a hashed) error {
	if src.address == "" {
		return nil
	}
	root, err := url.Parse(src.address)
	if err != nil {
		return err
	}
	t, err := template.New(missingPage).Parse(src.pages["missing.html"])
	if err != nil {
		return fmt.Errorf("web/missing.html: %w", err)
	}
	words, err := g.words("front.")
	if err != nil {
		return err
	}
	var parts []sheet
	for _, lang := range languages {
		parts = append(parts,
			sheet{hashed: a, Lang: lang, Up: root.EscapedPath(), words: words[lang]})
	}
	return s.render(t, parts, missingPage)
}
