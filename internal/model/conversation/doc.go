// Package conversation opens steps of a trace into turns: the messages and decisions that a reader
// goes through, one for each press.
//
// Read replays the steps and cuts every happening into turns. It then chooses those to tell, and
// folds the others. It decides no rule of Kafka: verdicts and operands come from events and state.
package conversation
