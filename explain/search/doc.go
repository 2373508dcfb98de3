// Package search looks for the shortest schedule that breaks an invariant.
//
//	Setup ──▶ root ──▶ Expand: every line that can be said now, each in a clone ──▶ Merge ─┐
//	                     ▲                                                                │
//	                     └──────── worlds with a new key, one line deeper ◀───────────────┤
//	                                                                                      ▼
//	                    Schedule ◀── shrink: what can be left out goes ◀── an invariant is broken
//
// A move is a line of the language of lessons, so what is found is a lesson, and plays as such. The
// search is breadth-first, level by level: the first schedule that breaks the invariant has the
// fewest lines. Equal worlds are looked at once. Only the key of a world and the line that led to
// it are stored; the world is replayed when its turn comes.
//
// It runs in slices, on one goroutine:
//
//	s, err := search.New(setup, options)
//	for !s.Work(100) { show(s.Progress()) }
//	found := s.Schedule()
//
// or on several: Batch hands out the next worlds, Expand may be called for each of them on any
// goroutine, and Merge takes what they found in their order. That is why the result, and every
// number in Progress, is the same for any number of workers.
//
// From prepares the same search with the caller's moves and goal.
//
// Invariants:
//   - A schedule that is found breaks the invariant when its lines are played one after another.
//   - No line of it can be left out, but for those that it says are there to show what has broken.
//   - Two worlds are taken for one only if they behave alike, whatever the invariant remembers of
//     them included.
//
// It has no goroutines, no clock, and it knows no rule of Kafka.
package search
