// Package tally fails a random test that makes too few real comparisons.
//
// A property that returns early for most inputs passes without checking anything. Such a test
// counts the comparisons that it makes and states how many it expects.
package tally
