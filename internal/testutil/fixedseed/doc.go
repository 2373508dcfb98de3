// Package fixedseed makes the property tests of a package that imports it draw the same cases in
// every run. RAPID_SEED or -rapid.seed chooses others.
package fixedseed
