// Package checkout finds the repository's files for helpers, whose callers lie at any depth.
package checkout
