// Package epochruler draws the leader epochs of a source and of its copy on one ruler.
package epochruler
