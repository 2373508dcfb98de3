// Package sweep plays random histories with one parameter changed, and counts how many of them
// break an invariant.
//
//	Study, value, seed ──▶ Lines: a history with its own traffic ──▶ Roll: does it break?
//
// A history consists of lines of the lesson language, so that each can be looked at as a lesson.
// Equal values and seeds give equal histories, on any machine.
//
// The shares that come out are those of a model: its traffic is made up. They show what a parameter
// does, not how often something happens in production.
package sweep
