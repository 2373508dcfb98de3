// Package wiretap plays what a real Kafka client did through a proxy on a simulated cluster, and
// compares what passed the wire, what the application was told, and what lies in the log.
//
//	         ┌── "send 2 #42 = paid" ──▶ simulated client ──┐
//	the lines│                                              ▼
//	  of a   ├── "the answer to #2 is swallowed" ──▶ the player, where the proxy stood
//	recording│                                              ▼
//	         │                                       simulated brokers
//	         └── "→b1 conn3 Produce #3 … seq=1" ◀─ compared ┘
//
// A line says what was done, or what was seen. What was done, the player does at the moment that
// the left column names: it is the application, the operator and the proxy. What was seen must be
// seen here too, in the same order. An answer passes the player when it passed the proxy, so that
// the client has no other news than the real one had.
//
// Invariants: a line that the player does not know is an error, never left out; milliseconds are
// never compared; names of connections and producer ids stand for what they stood for in the
// recording.
//
// It does no I/O: whoever calls it reads the files.
package wiretap
