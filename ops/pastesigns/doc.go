// Package pastesigns lets the front page tell a paste from a plain question, before it has
// downloaded the box. It is apart from package box so that the site's builder need not compile
// that package's readers.
package pastesigns
