// Package article turns the fenced highwater blocks of a Markdown file into figures.
//
// Parse finds the blocks and the links that move them, Play checks and draws them, and Markdown or
// HTML writes the text with the figures in place. docs/figures.md describes the format.
package article
