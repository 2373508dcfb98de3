// Package ladder draws a list of places that may have a value, of which one counts.
package ladder
