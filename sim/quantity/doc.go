// Package quantity reads times, sizes and counts as people write them, in English and Russian, and
// writes them for commands and for readers.
package quantity
