// Package logdir finds Kafka partitions in directory trees and archives, and takes consistent
// snapshots of them while a broker is writing. It never modifies its input.
package logdir
