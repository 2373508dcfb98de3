// Package wire draws producers: clients, the network, and what brokers make of it.
//
//	client     wire       brokers
//	│ seq 1 ◔│ ━▶▢▷ ··· │ [0][1]  next 2 │   A batch has a row in the card of its client, and
//	│ seq 2 ◔│ ·· ◁▢━━━ │ log ▢▢▢        │   what is under way of it is beside that row.
//	 sent ▢▢▢  read ▢▢▢ │ log ▢▢▢        │
//
// A broker holds what arrives against what it remembers of the producer. Threads join the records
// as they were sent with the records as they are read.
//
// The part "requests" replaces this picture by a time diagram: see diagram.
//
// Left is what a client knows, right what is true: neither side says anything of the other, and
// nothing says what will happen.
package wire
