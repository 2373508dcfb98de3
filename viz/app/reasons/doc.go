// Package reasons answers "Why?" on a lesson's page. It chooses the questions that a moment raises,
// words the reason that the core has given for each, and follows explain/chain down to a setting or
// a command. It guesses no cause.
//
// It reads a Moment and nothing else. It knows no playhead, menu or command.
package reasons
