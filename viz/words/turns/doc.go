// Package turns finds what "Step by step" follows in a run, and words its conversation. The words
// belong to a kind of message or decision, and never to a lesson.
package turns
