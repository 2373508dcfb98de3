// Package threads draws a destination broker of a mirror: its fetcher threads, and what controls
// them.
package threads
