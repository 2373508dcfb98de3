package article

import (
	"bytes"
	"net/url"
	"regexp"
)

// frontMatterAddress matches canonical, canonical_url and canonicalURL, as blogs spell it.
var frontMatterAddress = regexp.MustCompile(`(?mi)^canonical(?:_?url)?[ \t]*[:=](.*)`)

// ownAddress is where the front matter says that the post is published, and the line that says so.
// The address is empty unless it is one of the web.
func (d *Document) ownAddress() (address string, line int) {
	rest := bytes.TrimPrefix(d.source, []byte(byteOrderMark))
	m := frontMatterAddress.FindSubmatchIndex(frontMatter.Find(rest))
	if m == nil {
		return "", 0
	}
	line = d.lineAt(len(d.source) - len(rest) + m[0])
	u, err := url.Parse(scalar(string(rest[m[2]:m[3]])))
	isWeb := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
	if !isWeb || u.User != nil {
		return "", line
	}
	return u.String(), line
}

func (d *Document) wayBackWarnings() []string {
	address, line := d.ownAddress()
	if line == 0 || address != "" || d.images == "" || d.Site == "" {
		return nil
	}
	return []string{d.at(line, "the lessons cannot link back to this address; expected one "+
		"such as https://example.org/post/")}
}
