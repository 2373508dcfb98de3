// Package routes compares the two ways into a destination: a mirror's and MirrorMaker 2's.
package routes
