// Package clusteraudit compares the replicas of a live cluster's compacted topics, using only
// read-only client requests.
//
// Plan lists the partitions from metadata. Run then scans each one: it fetches all replicas side
// by side into a temporary file and passes them, with their aborted lists, to ops/compare.
// A scan is not a snapshot, because producers and cleaners keep running, so a finding counts only
// if the next scan repeats it.
package clusteraudit
