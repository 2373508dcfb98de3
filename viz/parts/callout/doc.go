// Package callout draws buttons, countdowns and notes over a finished picture, whatever its screen.
//
// It finds an object by its click target, and puts the words in the nearest place where they cover
// no text and no cell. If there is none it tries a shorter form, down to a countdown's ring alone.
// It never changes the layout, but tells the scene when a note needs a lane.
//
// Buttons have a few fixed places at their object. If none is free, the scene is told what room to
// keep for them.
package callout
