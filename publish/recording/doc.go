// Package recording stores a bare figure as the changes between its frames, so that a page can
// play it without the simulator.
//
// A recording is a script that assigns one JSON value, a Take, to its own element. Unlike a fetch,
// a script loads from another origin without CORS headers. web/embed/recorded.js plays it.
package recording
