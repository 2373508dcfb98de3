// Package lesson reads lessons: text files that teach, play and test themselves.
//
//	block := line, ru:/en: texts, and optionally ---- and recorded output
//
// A lesson is played into a timeline by the same lines that a reader types, that a link carries and
// that tests use. What a built-in lesson prints is kept in tests/golden/traces, so it is also a
// test of everything below it. The language is described in docs/reference/lesson-reference.md.
//
// Invariants: parsing then printing gives the same bytes; a lesson that parses plays without a
// panic, within the limits of package trace.
//
// It does not draw: a stop says at which step what should be looked at.
package lesson
