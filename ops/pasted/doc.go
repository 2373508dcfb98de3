// Package pasted recognises lines that Kafka's brokers and clients have written into their own
// logs.
//
// A Kind is one sort of message: by which words it is known, what may have caused it, what to look
// at next, and a scene in lines of the lesson language in which a simulated cluster says the same.
// Find gives the kind of a line and the numbers in it.
//
// Patterns hold as few of Kafka's words as tell a message from the others, so that a line of 3.x
// is known as well as one of 4.2. What is said about a kind, in two languages, stands in
// assets/explain.txt under its key.
//
// Invariants: a line of any length and content is read once for each pattern at most, and one that
// nobody knows is no kind: there is no guess.
package pasted
