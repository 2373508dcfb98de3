// Package showtext says in sentences what the lines of the show command say in codes.
//
// The codes are for scripts and stay as they are. The CLI and the console print a sentence under
// each line that has one.
package showtext
