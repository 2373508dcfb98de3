// Package refusal draws a command that Kafka has refused, with its error and Kafka's own words.
package refusal
