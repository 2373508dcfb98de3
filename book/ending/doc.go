// Package ending sums up a reader's designs for the end of the book: what each choice prevents,
// what still beats it, and its configs. The site and the window only lay that out.
package ending
