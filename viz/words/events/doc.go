// Package events is the table of events: for each kind, its variants, ranks, timing and sentences.
//
// A kind or variant with the key KEY has the short sentence event.KEY, for captions, and the long
// one event.KEY-long, for the sandbox's event list. Without a long one, the list uses the short.
package events
