// Package invite draws the moves that a picture offers: a button with a verb, on the object that it
// acts on. A screen that keeps room for an actor's buttons draws them with Moves.Draw. Package
// callout puts all others at their objects, and a scene has a row for those without one.
package invite
