// Package stepper is the reader's place in "Step by step": the turn on screen, the folds and sheets
// that are open, and the link to it. It turns that place into a stepview.View.
package stepper
