// Package premise finds what a question says of the reader's setup, such as "we do not use
// transactions". The box then offers no cause, and the search no passage, that contradicts it.
//
// The patterns are data, which the page gets with the search's index. web/js/search-index.js
// applies them as Read does, so they use only what Go and JavaScript read alike.
package premise
