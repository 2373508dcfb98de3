// Package articles embeds the chapters, which the desktop app draws. They are apart from package
// web, so that an edit of one leaves the site's builder the same, and with it the build's cache.
package articles

import "embed"

// Chapters holds NAME.LANG.md.
//
//go:embed *.md
var Chapters embed.FS
