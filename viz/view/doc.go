// Package view is what every screen draws from: the moment, what is selected, what the panel says,
// and what a run as a whole tells about its keys, files and sends. It also draws the legend.
package view
