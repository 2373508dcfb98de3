// Package folder writes the output of `site` and `article`, and loses none of the user's work.
//
// A list in the folder has the hash of each file that was written. A file is replaced or deleted
// only while it has that hash. If the list does not know the hash, a copy is kept first.
//
// A run opens and writes a folder inside Locked, so it sees all that the run before has left.
//
// Write goes in steps, so that it can fail or be killed at any point:
//
//  1. It compares the files with the list, and changes nothing.
//  2. It adds the new hashes to the list, beside the old ones.
//  3. It writes each new content under a hidden name. A full disk shows here, and all is undone.
//  4. It renames those files, and then deletes the ones that are no longer needed.
//  5. It takes the old hashes out of the list.
//
// The next run accepts either hash, and removes the hidden files. Only the list is flushed to the
// disk: a site has thousands of files, and they can be built again.
package folder
