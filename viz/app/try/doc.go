// Package try is "Try it yourself": it plays a figure's scene again with one setting or one fault,
// and sets the two endings side by side.
//
// Package replay plays the commands. What is said of the result comes from the two runs' answers
// and conversations, and never from a sentence that was written for the scene as told.
package try
