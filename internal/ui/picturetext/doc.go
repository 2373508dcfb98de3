// Package picturetext reads the labels of a frame in order, for a reader who does not see it.
package picturetext
