// Package subject describes what a stop is about: the records and clients that its picture
// emphasises, the parts that it draws, and its outcome.
package subject
