// Package decision is the vocabulary in which the simulator reports what it has decided: the rules
// that it tests, and the verdicts that follow. It is apart from the core, so that the packages that
// tell a history can name both.
package decision
