package decision

import (
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
)

// Report is what an event cannot say: the operands of its rule, a finer verdict, or that a node
// has decided to wait or to keep. For example, the event says that the high watermark has moved to
// 1, and the Report adds the log ends of the ISR of which 1 is the lowest.
//
// The code that decides makes it, and only while a replay is observed. So whoever tells it need not
// know the rule, and it enters no trace, world or hash.
type Report struct {
	// Event equals the one that was emitted. Without such an event its Kind is None, and it names
	// the nodes, the partition, the offsets From to To, and any reason with its numbers.
	Event   event.Event
	Verdict Verdict
	Test    Test
	Numbers []Number
	// Offsets are those of the records that it is about, and Others of those that it sets apart.
	// Both ascend, and lie in Log, which never changes. Log is nil if the event names the records.
	Offsets, Others []int64
	Log             *log.Log
	// Record is what an application has passed to send, or nil.
	Record *record.Record
}

// Log collects reports. A node that nobody observes has a nil *Log, and builds no Report.
type Log []Report

// Add appends a report.
func (l *Log) Add(d Report) { *l = append(*l, d) }
