// Package cast names who appears throughout the book, and which colours the customers own.
package cast
