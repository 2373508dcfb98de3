// Package article turns the fenced highwater blocks of a Markdown file into figures.
//
// Parse finds the blocks and the links that move them, Play checks and draws them, and Markdown or
// HTML writes the text with the figures in place. For the desktop app, Blocks returns the text and
// Open one figure at a time. docs/reference/figures.md describes the format.
package article
