package site

import "fmt"

// hostLimit is what a common static host takes. A limit of 0 is one that the host does not have.
type hostLimit struct {
	host                      string
	files, bytes, largestFile int
}

// hostLimits are also in docs/publishing.md.
var hostLimits = []hostLimit{
	{host: "Cloudflare Pages", files: 20_000, largestFile: 25 << 20},
	{host: "GitHub Pages", bytes: 1_000_000_000},
}

// limitNotes names each limit of which files of these sizes take four fifths or more.
func limitNotes(sizes []int) (notes []string) {
	total, largest := 0, 0
	for _, size := range sizes {
		total, largest = total+size, max(largest, size)
	}
	for _, limit := range hostLimits {
		note := func(has, most, unit int, what string) {
			if most > 0 && 5*has >= 4*most {
				notes = append(notes, fmt.Sprintf("note: "+what+", and %s takes at most %d; "+
					"see -fewer-stills and -lean", has/unit, limit.host, most/unit))
			}
		}
		note(len(sizes), limit.files, 1, "the site has %d files")
		note(total, limit.bytes, 1_000_000, "the site has %d MB")
		note(largest, limit.largestFile, 1<<20, "its largest file has %d MiB")
	}
	return notes
}

// sizes lists those of the files that a site is written as, its compressed copies included.
func (s site) sizes() (sizes []int) {
	for _, f := range s {
		sizes = append(sizes, len(f.body))
		for _, packed := range f.packed {
			sizes = append(sizes, len(packed))
		}
	}
	return sizes
}
