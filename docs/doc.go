// Package docs embeds the manual page that the desktop app displays. It is here, and not under
// internal, because Go can only embed files from a package's own directory.
package docs

import _ "embed" // for go:embed

// Differences is the Markdown source of the known differences.
//
//go:embed reference/differences.md
var Differences []byte
