// Package savefile saves a single file, so that a failed or interrupted write leaves the old one
// whole.
//
// The library atomicwriter replaces the file. This package adds what a user expects of any program
// that saves one: a link is followed, a file keeps its permissions, a new one obeys the umask, a
// read-only one is refused, and a pipe or a device such as /dev/stdout is written to.
package savefile
