// Package fixedseed makes the property tests of a package that imports it draw the same cases in
// every run, and fewer of them in the quick suite. RAPID_SEED and RAPID_CHECKS choose others.
package fixedseed
