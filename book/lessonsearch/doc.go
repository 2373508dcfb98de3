// Package lessonsearch indexes the book, the lessons, the sandbox's scenarios and the questions
// that they answer, for the front page, the desktop app and `highwater lessons QUERY`. Package rank
// scores them.
package lessonsearch
