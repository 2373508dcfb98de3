// Package lessonsearch indexes the lessons, the sandbox's scenarios and the questions that they
// answer, for the front page, the desktop app and `highwater lessons QUERY`.
//
// Scores (BM25) are computed when the index is built. Only the lookup in query.go has a counterpart
// in web/js/search-index.js, and a browser test holds the two equal.
package lessonsearch
