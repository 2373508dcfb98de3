// Package conversation opens steps of a trace into turns: the messages and decisions that a reader
// goes through, one for each press.
//
// Read replays the steps, and makes a turn of each message, event and decision that the core
// reports. It then chooses the turns that answer a Question, adds their causes from core/chain, and
// folds the others. Package fate says how each record ends. Neither knows a picture.
package conversation
