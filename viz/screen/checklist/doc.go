// Package checklist draws under a log what has to hold before the cleaner takes it: each condition
// with its number, and what is missing with the smallest change.
package checklist
