// Package sitelogs reads one partition in all clusters: its logs, who has first written their
// records, and the states of its mirror. It has no coordinate, and decides nothing about Kafka:
// facts.go asks the core.
package sitelogs
