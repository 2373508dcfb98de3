// Package contactsheet lists what a lesson offers to the author of an article: its stops with their
// lines, its variants and parameters, and Markdown blocks to copy.
package contactsheet
