// Package scenario checks tables whose rows are commands for the simulator and their result.
package scenario
