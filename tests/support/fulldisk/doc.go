// Package fulldisk makes a write fail halfway, as on a full disk, by a limit on the size of files.
package fulldisk
