// Package report carries decisions from the code that makes them to an observer. No report enters
// a trace, a world or a hash.
package report
