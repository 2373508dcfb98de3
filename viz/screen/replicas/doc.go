// Package replicas draws the replicas of one partition above each other, so that it is seen where
// they are equal and where they are not.
//
//	acks     ✓   ✓   ✓                what producers were told
//	b1     [ a ][ b ][ c ]  ⚑ HW ⚑ LEO   a 1  b 2     what a reader gets from this very log
//	         ── epoch 0 ──
//	               ▲ fetch from 2     the wire of a follower is the gap on its leader's side
//	b2     [ a ][ b ]                 a 1  b 2
//
// The same offset stands in one column of all lanes. A record that is missing on one replica and
// was there on others is an outline with its name: pale where it was cleaned away, red where it
// never came. Tables, watermarks, epochs and messages are read from the worlds; nothing is computed
// here that Kafka decides.
//
// The planner lays a scene out once (layout.go), around the rows in rows.go. Each broker has a seat
// there, which replicas that are alike share where room is short or the cast says so.
package replicas
