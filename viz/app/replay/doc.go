// Package replay plays some commands again with one thing changed.
//
// "Try it yourself" plays a scene's Script with another setting or with a fault.
// "Run again with…" gives a history's commands at the same simulated times, lets their retries
// settle, ranks the outcomes, and finds where two runs part.
package replay
