// Package savedir fills a new or empty directory, so that a killed command does not block the next.
//
// The output is written into a subdirectory, and moves up when it is complete. Its names are listed
// before the first move. So the next run can tell the remains from the user's files.
// The directory itself is never replaced, because it may be a mount point or the working directory.
package savedir
