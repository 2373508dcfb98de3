// Package lessonfile helps the author of a lesson file. It composes the file's letters, and finds
// the part that plays before the first error.
// It also tells a lesson from a history, which has only commands, and holds the example histories.
package lessonfile
