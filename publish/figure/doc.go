// Package figure is the lesson editor behind "Make a figure".
//
// The text is the editor's only state. The player shows the part of it that plays, and what the
// user does there is written back into the text, at the moment on screen.
package figure
