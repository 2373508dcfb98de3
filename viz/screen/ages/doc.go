// Package ages draws a log along time: its files on their way to the moment at which retention
// takes them.
package ages
