// Package invite draws the moves that a picture offers: a button with a verb, on the object that it
// acts on. A screen that keeps room for an actor's buttons draws them with Moves.Draw. Package
// callout finds a place for all others.
package invite
