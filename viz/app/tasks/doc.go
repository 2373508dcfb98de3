// Package tasks judges a run by the tasks of a stop: which are done and when, what came of them,
// and why an attempt has failed. The conditions themselves are in book/lesson.
//
// It knows no playhead, menu or command. Its one write is Run.KeepBoundary, in Progress.Update.
package tasks
