// Package view is what every screen draws from: the moment, what is selected, what the panel says,
// and what a run as a whole tells about its keys, files and sends. It also draws what the screens
// share: the clients and the legend.
package view
