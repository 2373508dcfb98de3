// Package sources draws the places where the config that was changed last may stand, one above the
// other: the topmost that has a value counts.
package sources
