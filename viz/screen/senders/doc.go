// Package senders finds the producers and partitions that a stop of the producer screen is about.
package senders
