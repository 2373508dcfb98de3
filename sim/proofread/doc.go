// Package proofread helps with the first draft of a history.
//
//	a refused command  ─ Proposals ─▶ other lines, of which the caller plays each, and offers the
//	                                  first that works
//	an accepted one    ─ Reader ────▶ how it was read and what it did, where that may surprise;
//	                                  the caller plays its offers too
//	                   ─ Ignored ───▶ its arguments that have no effect
//
// It changes the meaning of no line, and plays none. Like core, it has no clock, I/O or dependence
// on map order.
package proofread
