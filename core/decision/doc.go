// Package decision is the vocabulary in which the simulator reports what it has decided: the rules
// that it tests, and the verdicts that follow. A Report carries them to an observer.
package decision
