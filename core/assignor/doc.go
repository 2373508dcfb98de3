// Package assignor divides a topic's partitions among the members of a group. A classic group's
// leader runs the assignor that its members have voted for, and under KIP-848 the coordinator runs
// the uniform one.
package assignor
