// Package audit counts acknowledged, lost, duplicated, reordered, re-read and skipped records, and
// remembers which records were damaged and why.
//
// An offset and a leader epoch identify a record, so a run of records is stored as one range, and
// the cost of a step or a clone does not depend on their number. The audit only observes: no node
// reads it.
package audit
