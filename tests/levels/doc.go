// Package levels tests the verdicts of the built-in levels: against tables that follow from Kafka's
// rules, against a new search, and against random games.
package levels
