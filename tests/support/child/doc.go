// Package child starts programs for a test. On Unix they end with the test program, and so do the
// programs that they start, even if it panics, times out or is killed.
package child
