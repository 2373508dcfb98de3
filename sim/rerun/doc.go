// Package rerun plays the commands of a timeline again, with their settings edited or with other
// commands put between them. Every try, branch and "Replay with" rests on it.
//
// A Script keeps the commands' order, and a History their times. In both, a fault of a message
// finds the same message again, and a command that has become impossible is left out.
package rerun
