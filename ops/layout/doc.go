// Package layout checks whether a cluster's placement of replicas survives the loss of a broker or
// a zone, and a rolling restart.
//
// A Layout comes from kafka-topics --describe (Read), from a form (Form.Layout) or from a simulated
// cluster (FromWorld). Check reduces each pair of a partition and a failure to a kind, and
// simulates every distinct kind once. For what fails, it finds a partition at fault and simulates
// cures. Result.Table words the verdict, its assumptions and the outcomes, and links them to the
// sandbox. See docs/layouts.md.
package layout
