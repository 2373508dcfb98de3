// Package strip is a log as a strip of offsets: where each offset stands when several logs lie
// above each other, and how a log gets from what it was before a step to what it is after it.
//
// An Axis is shared by all logs of a picture. A Play is the step that plays; it says of every
// offset how far it has come to a log, or left it. Both draw what the screens share.
package strip
