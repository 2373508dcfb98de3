// Package timestrip draws the strip under a picture: intervals on a time axis, the limit that one
// of them races, and the handle of a slider.
//
// Of and Plain make a Strip, whose places are shares of the axis. Draw paints it.
package timestrip
