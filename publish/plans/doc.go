// Package plans holds the built-in plans: for each of the four articles that the book follows, its
// figures and the claims that it gets wrong, by section. Package article applies them.
package plans
