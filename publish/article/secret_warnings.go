package article

import (
	"slices"

	"highwater/text/secret"
)

// secretWarnings names the lines that seem to hold a real secret. Outside a lesson they are the
// author's own text, which is published as it is.
func (d *Document) secretWarnings() (list []string) {
	blocks := d.blocks()
	for _, line := range secret.Lines(string(d.source)) {
		isPlayed := slices.ContainsFunc(blocks, func(f *Figure) bool {
			return f.inline != "" && f.inlineAt <= line && line <= f.last
		})
		if !isPlayed {
			list = append(list, d.at(line, "this line seems to hold a real secret, and is "+
				"published as written; put a placeholder such as <password> in its place"))
		}
	}
	return list
}
