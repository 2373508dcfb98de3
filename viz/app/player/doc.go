// Package player holds the state of playback, in four types:
//
//	Library ─ plays ─▶ Run ◀─ shows ─ Playhead ─ keeps within ─▶ Figure
//	                    ▲
//	                    └─ a second one ─ Comparison
//
// A Run is a history with everything that follows from it. The Playhead is the moment on screen,
// with undo and the running clock. None of them knows the session, a command's text or a caption.
package player
