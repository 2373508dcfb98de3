package folder

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/migrate"
)

// hash tells one content of a file from another. It is empty if there is no file.
type hash string

const (
	unknown hash = migrate.UnknownHash
	// notAFile is that of a directory, a pipe or a broken link, none of which this package makes.
	notAFile hash = "not a file"
	// noHash is how a list spells the empty hash.
	noHash = "-"
)

func hashOf(body []byte) hash { return hash(fmt.Sprintf("%x", sha256.Sum256(body))) }

// entry has two hashes because a run may be killed before or after it has replaced the file.
type entry struct{ written, next hash }

// list is what was written into a folder, by slash-separated paths.
type list map[string]entry

func parseList(text string) (list, error) {
	l := list{}
	_, lines, _ := strings.Cut(text, "\n") // after the heading
	for line := range strings.Lines(lines) {
		fields := strings.SplitN(strings.TrimRight(line, "\r\n"), " ", 3)
		if len(fields) < 3 {
			return nil, fmt.Errorf("%.80q: expected two hashes and a name", line)
		}
		if !filepath.IsLocal(filepath.FromSlash(fields[2])) {
			return nil, fmt.Errorf("%q points outside the directory", fields[2])
		}
		l[fields[2]] = entry{written: hash(strings.TrimPrefix(fields[0], noHash)),
			next: hash(strings.TrimPrefix(fields[1], noHash))}
	}
	return l, nil
}

func (l list) text() []byte {
	text := []byte(migrate.WrittenHeading + "\n")
	for _, name := range slices.Sorted(maps.Keys(l)) {
		e := l[name]
		text = fmt.Appendf(text, "%s %s %s\n", cmp.Or(e.written, noHash), cmp.Or(e.next, noHash),
			name)
	}
	return text
}
