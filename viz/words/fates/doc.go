// Package fates words the table of fates: its cells, and the harms and errors that stand above it.
package fates
