// Package scroll draws a part of a frame that scrolls vertically: the lesson's column, and the
// lists and dialogs of the desktop app.
package scroll
