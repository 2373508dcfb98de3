// Package replay plays what a user has done under other settings.
//
// "Run again with…" gives a history's commands at the same simulated times, lets their retries
// settle, ranks the outcomes, and finds where two runs part. A machine's Course instead follows a
// Script of moves, whose commands depend on the world, and shows any moment without settling.
package replay
