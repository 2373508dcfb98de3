// Package topology draws the cluster screen: a grid of brokers and partitions between the producers
// and the consumer groups, the requests that travel among them, and in the full picture the live
// counters. After damage, the same grid can hold only one partition. The package also draws the
// breadcrumb of the zoom levels and the deepest of them, the bytes of a batch.
//
// A lesson is drawn as a flow instead (flow*.go), if one can hold its world: one row for each log,
// between producers and consumers that hold their records. It is laid out once for a scene: the
// cast is read from all stops, and the planner places it around the rows of flow_layout.go.
//
// A frame of the grid reads only the worlds around one step and the newest records of each log,
// so its cost does not depend on how long the cluster has been running.
package topology
