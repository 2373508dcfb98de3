// Package loupe magnifies a stretch of one file, whose batches are too short to be read there.
package loupe
