// Package chronicle keeps the notable events of a history with their times, and measurements of its
// last seconds, in bounded memory.
//
// It only observes: no node reads it. Its lists are never changed in place, so a copy of the struct
// is a clone.
package chronicle
