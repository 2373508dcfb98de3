// Package zoom draws the breadcrumb of the sandbox's zoom levels, and the deepest of them: the
// bytes of a batch.
package zoom
