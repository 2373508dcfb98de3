// Package brokerids gives brokers other numbers in pictures and texts, as the setting rename asks
// with broker:1=0, or a cluster with shown=. The simulation and its commands keep their own
// numbers.
package brokerids
