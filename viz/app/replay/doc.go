// Package replay changes one setting of a scene or a history, which package rerun then plays.
//
// For "Run again with…" it chooses the changes that suit an answer, lets their retries settle,
// ranks the outcomes, and finds where two runs part.
package replay
