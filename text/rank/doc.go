// Package rank finds the documents that fit a query in English or Russian. A document consists of
// places, such as the captions of a lesson, and a result names its best one.
//
// Scores (BM25) are computed when the index is built. Only the lookup in query.go has a counterpart
// in web/js/search-index.js, and a browser test holds the two equal.
package rank
