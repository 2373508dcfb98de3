// Package survey is the map by which one finds the way in a partition that is too large to be held:
// strips of a few bytes to a few megabytes, each with what lies in it.
//
//	files ──New──▶ Map: segments by their size, at once
//	        walk ──Take──▶ strips: where a batch begins, its offset, its time, its kind
//	                          │
//	            Page, Find ◀──┘  read from the nearest strip on
//
// A map takes the same room for a kilobyte as for a segment of a gigabyte. The batches themselves
// are read again from the files whenever somebody looks at them.
//
// Clean says what the cleaner would do to the files, batch by batch.
//
// It opens no files and draws nothing.
package survey
