// Package inventory lists what an author can name in a figure: its stops, control, moves, objects
// and names. It plays the figure and looks at what is drawn, so no lesson declares any of this.
package inventory
