// Package shown holds the output of the show command: lines in codes, which scripts read, and the
// facts behind each, which the CLI and the console print under it as sentences.
package shown
