// Package layers turns a moment of a run into a model of the stage.
//
// The logs of a partition stand above each other, so that it is seen where they are equal and where
// they are not. A record that is missing on one replica and was there on others is an outline with
// its name: pale where it was cleaned away, red where it never came.
//
//	         ✓    ✓    ✓                        replication
//	b1     [ a ][ b ][ c ]  ⚑ HW    a 1  b 2    replication; table
//	         ── epoch 0 ──                      epochs
//	               ▲ billing                    offsets
//	b2     [ a ][ b ]               a 1  b 2
//
// A layer is one idea of Kafka, in a file of its own and a row of the table in layers.go. It adds
// marks at offsets, and has no coordinate. It reads Kafka's facts from the world, and decides none.
// DrawRun plans a scene once from the models of its stops, and paints that of each moment.
//
// Flow has the same marks on logs that scroll, between producers and consumers. It is the picture
// of screen=cluster, of the games and of the sandbox. The files flow*.go choose its actors, and the
// files window*.go the offsets in view.
package layers
