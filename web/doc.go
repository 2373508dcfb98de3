// Package web embeds the sources of the figures' script, which `highwater article -site` writes
// without a bundle, and the illustrations, which the desktop app draws. It is here because Go can
// only embed files from a package's own directory.
package web

import "embed"

// Scripts holds the directories embed and js, and what the page of a post is made of.
//
//go:embed embed js css post.html
var Scripts embed.FS

// SharedMarkup has the chapters' illustrations.
//
//go:embed shared.html
var SharedMarkup []byte
