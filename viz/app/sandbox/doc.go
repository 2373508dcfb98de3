// Package sandbox derives from a running cluster what free play shows: the lines that lead to it,
// the parts and the buttons of its picture, and its time bar.
package sandbox
