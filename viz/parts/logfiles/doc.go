// Package logfiles plays the files of one replica: which it has at a moment, how far each is
// written, read by the cleaner or deleted, and what they and their records are called.
//
// The stage's layers of segments and tiers read it, and so do the diagrams that stand in a broker.
// What is written is written as a whole, and a file jumps from one name to the next. It holds no
// rule of Kafka.
package logfiles
