package site

import (
	"fmt"
	"html/template"
	"net/url"
	"path"
	"regexp"
	"strings"
)

// repository is the address of the site's source, without a slash at its end. It is empty if the
// owner has named none, and no page then sends its reader there.
type repository string

// parseRepository also takes the address from which a repository is cloned.
func parseRepository(address string) (repository, error) {
	u, err := url.Parse(address)
	switch {
	case address == "":
		return "", nil
	case err != nil, u.Scheme != "https" && u.Scheme != "http", u.Host == "", u.User != nil,
		u.Fragment != "", u.RawQuery != "":
		return "", fmt.Errorf("-source: expected the address of the repository's page, without a " +
			"password or a query, such as https://git.example.org/owner/highwater")
	}
	return repository(strings.TrimSuffix(strings.TrimRight(u.String(), "/"), ".git")), nil
}

// Downloads is where GitHub and GitLab list a repository's release archives.
func (r repository) Downloads() string { return string(r) + "/releases" }

// file is the address of a file, by its path in the repository, as an attribute holds it.
func (r repository) file(name string) string {
	return template.HTMLEscapeString(string(r) + "/blob/HEAD/" + path.Clean(name))
}

// A chapter links to a file of the repository as [text](source:PATH), in a paragraph of its own.
var (
	sourceLink   = regexp.MustCompile(`<a href="source:([^"]+)"`)
	anyParagraph = regexp.MustCompile(`(?s)<p>.*?</p>\n?`)
)

// withSourceLinks resolves those links, or else leaves their paragraphs out.
func (r repository) withSourceLinks(html string) string {
	return anyParagraph.ReplaceAllStringFunc(html, func(paragraph string) string {
		if r == "" && sourceLink.MatchString(paragraph) {
			return ""
		}
		return sourceLink.ReplaceAllStringFunc(paragraph, func(link string) string {
			return `<a href="` + r.file(sourceLink.FindStringSubmatch(link)[1]) + `"`
		})
	})
}
