// Package indexes draws the two indexes of one file, and the way that the last search took through
// them and along the file.
package indexes
