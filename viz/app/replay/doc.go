// Package replay plays what a user has done under other settings.
//
// "Run again with…" gives a history's commands at the same simulated times, lets their retries
// settle, ranks the outcomes, and finds where two runs part.
package replay
