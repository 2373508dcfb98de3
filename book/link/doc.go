// Package link parses and prints the addresses of the book: a page, and the keys of its fragment.
//
// It knows no key's meaning. Code that needs another link changes the value and prints it again,
// and never edits the text.
package link
