// Package published keeps the lesson files of past releases, for links to a reader's own history.
//
// Such a link holds the commands of the lesson as it was, and its stops, captions and tasks are
// only in that lesson's file. Releases are numbered, and lessons/N has the files of version N whose
// commands or tasks a later version has changed. A file also serves the earlier versions, back to
// the next kept one.
package published
