// Package damage puts a world's damaged records into words: what happened, to which records, and
// the config or action that decided it.
package damage
