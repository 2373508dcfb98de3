// Package column writes text and buttons from the top down. Nothing is measured beforehand and
// nothing is left out: what does not fit is reached by scrolling.
package column
