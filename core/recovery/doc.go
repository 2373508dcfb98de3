// Package recovery holds the rules by which a starting broker decides whether to recover a segment
// and where the segment ends. core/log applies them to a log in memory, and ops/inspect to files
// that it streams.
package recovery
