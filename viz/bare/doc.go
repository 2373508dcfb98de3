// Package bare has what a page needs to know of a bare figure, besides its picture. A running
// simulator sends it to the page, and a recording stores parts of it. web/embed/engine.js has the
// same types.
package bare
