// Package cache keeps the slow parts of a build in the user's cache folder: figures, stills,
// modules and compressed files.
//
// An entry is found by everything that it was made from, so none is ever replaced. One that is
// damaged is made again, and the folder may be deleted at any time.
package cache
