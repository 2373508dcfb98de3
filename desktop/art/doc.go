// Package art draws the chapters' illustrations in the window. It reads the symbols that the site's
// pages show, and knows only as much of SVG as they use.
package art
