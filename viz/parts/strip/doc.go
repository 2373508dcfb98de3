// Package strip is a log as a strip of offsets: which of them matter when several logs lie above
// each other, and how a log gets from what it was before a step to what it is after it.
//
// A Play is the step that plays; it says of every offset how far it has come to a log, or left it.
package strip
