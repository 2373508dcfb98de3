// Package links reads what the keys of a link mean: its lesson, its parameters and its journal.
//
// It opens nothing and moves no playhead. The session applies what is read here.
package links
