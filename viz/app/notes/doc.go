// Package notes chooses what stands beside the objects of a picture: a stop's note, the countdowns
// to the core's deadlines, and the highlight of a state that changes. Package scene places them.
//
// It reads a Moment and nothing else. It knows no playhead, menu or command.
package notes
