// Package picture exports a session as SVG, PNG or an animated GIF. It needs no window or file
// system, so it also runs in a web worker.
package picture
