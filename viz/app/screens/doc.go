// Package screens has what a lesson is looked at with. A screen draws a moment, and tells it in
// tables, facts and lanes for those who do not see the picture.
//
// It reads a Moment and nothing else. It knows no playhead, menu or command.
package screens
