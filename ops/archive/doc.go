// Package archive reads tar and zip archives and compressed streams, recognised by their content.
// Entry names are only labels: it creates no files.
package archive
