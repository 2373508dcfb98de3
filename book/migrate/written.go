package migrate

import "strings"

// WrittenHeading begins today's list of the files that `site` or `article` has written into a
// folder. Package folder reads the lines under it.
const WrittenHeading = "# Highwater wrote these files: SHA-256, that of an unfinished write, name."

// UnknownHash stands in that list for the hash of a file that may have been edited.
const UnknownHash = "?"

// Written gives such a list today's form. Up to 90d28ade, it had only names, among them its own.
func Written(list, ownName string) string {
	if strings.HasPrefix(list, WrittenHeading) {
		return list
	}
	var names []string
	for line := range strings.Lines(list) {
		if name := strings.TrimSpace(line); name != "" && name != ownName {
			names = append(names, name)
		}
	}
	return withoutHashes(names)
}

// Post is the part of an article's entry in highwater-articles.json that differs between releases.
// An old entry stays as it is until its own article is written again.
type Post struct {
	Version int `json:"version,omitempty"`
	// Copied named the files beside a page up to 90d28ade, whose entries have no Version.
	Copied []string `json:"copied,omitempty"`
}

// Written is the list for an old article's text, whose file is named, and for the files beside it.
// It is empty for today's articles, which keep that list beside their text.
func (p Post) Written(text string) string {
	if p.Version > 0 {
		return ""
	}
	return withoutHashes(append([]string{text}, p.Copied...))
}

func withoutHashes(names []string) string {
	var list strings.Builder
	list.WriteString(WrittenHeading + "\n")
	for _, name := range names {
		list.WriteString(UnknownHash + " - " + name + "\n")
	}
	return list.String()
}
