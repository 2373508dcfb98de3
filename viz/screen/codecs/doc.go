// Package codecs draws what a codec does to the size of batches: each in the colour of its codec,
// the bytes that its records have in common, and how long a log would be without it.
package codecs
