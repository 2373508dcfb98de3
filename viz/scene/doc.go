// Package scene lays a moment of a run out as a frame: a screen, one scrolling column of words and
// buttons, and the strip with the timeline. In a narrow frame the column is under the screen.
//
//	┌ header ───────────────────────────┐
//	│ what is said,  │ the stage, or    │
//	│ asked and done │ another screen   │
//	├────────────────┴──────────────────┤
//	│ transport and timeline            │
//	└───────────────────────────────────┘
//
// Invariants: a frame is a pure function of its Input. Nothing is kept from one frame to the next
// but digests of immutable bytes and the column's scrolling. The frame at phase 1 of a step equals
// the frame at phase 0 of the next one, and nothing that a frame shows depends on how the moment
// was reached.
package scene
