// Package form describes the fields in which a reader types values, for the page and the desktop
// app alike: the value of a slider, and the reader's own topic with its answers.
package form
