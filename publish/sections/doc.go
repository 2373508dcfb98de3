// Package sections finds a section of an article by words of its heading, and in it a sentence, a
// listing or the place for a figure. A heading may be a bare line, as in a text that was copied
// from a web page.
package sections
